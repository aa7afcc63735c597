package dev.faultline.submission.job;

import dev.faultline.web.FormPageResponder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// The administrator's view of the queue, with the jobs that were set aside.
@RestController
final class GradingQueuePages {

  private static final int MAX_SHOWN = 200;

  private final GradingQueueReader reader;
  private final GradingQueue queue;
  private final FormPageResponder pages;

  GradingQueuePages(GradingQueueReader reader, GradingQueue queue, FormPageResponder pages) {
    this.reader = reader;
    this.queue = queue;
    this.pages = pages;
  }

  @GetMapping("/{language:zh|en}/admin/queue")
  ResponseEntity<byte[]> show(ServerWebExchange exchange) {
    Map<String, GradingQueueReader.QueueCounts> counts = new LinkedHashMap<>();
    Stream.of(GradingJobKind.values())
        .forEach(kind -> counts.put(kind.name(), reader.counts(kind)));
    return pages.show(
        "account/queue",
        Map.of(
            "counts",
            counts,
            "jobs",
            reader.setAside(MAX_SHOWN),
            "attempts",
            GradingJobLeases.MAX_ATTEMPTS),
        exchange);
  }

  @PostMapping("/{language:zh|en}/admin/queue/{job}/retry")
  ResponseEntity<byte[]> retry(@PathVariable String language, @PathVariable UUID job) {
    queue.retry(job);
    return FormPageResponder.redirect("/" + language + "/admin/queue");
  }
}
