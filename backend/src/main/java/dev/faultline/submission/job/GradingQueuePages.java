package dev.faultline.submission.job;

import dev.faultline.web.Page;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/// The administrator's view of the queue, with the jobs that were set aside.
@RestController
final class GradingQueuePages {

  private static final int MAX_SHOWN = 200;

  private final GradingQueueReader reader;
  private final GradingQueue queue;
  private final WorkerRegistry workers;

  GradingQueuePages(GradingQueueReader reader, GradingQueue queue, WorkerRegistry workers) {
    this.workers = workers;
    this.reader = reader;
    this.queue = queue;
  }

  @GetMapping("/{language:zh|en}/admin/queue")
  Page show() {
    Map<String, GradingQueueReader.QueueCounts> counts = new LinkedHashMap<>();
    Stream.of(GradingJobKind.values())
        .forEach(kind -> counts.put(kind.name(), reader.counts(kind)));
    return Page.form(
        "account/queue",
        Map.of(
            "counts",
            counts,
            "workers",
            workers.live(),
            "jobs",
            reader.setAside(MAX_SHOWN),
            "attempts",
            GradingJobLeases.MAX_ATTEMPTS));
  }

  @PostMapping("/{language:zh|en}/admin/queue/{job}/retry")
  Page retry(@PathVariable UUID job) {
    queue.retry(job);
    return Page.redirect("admin/queue");
  }
}
