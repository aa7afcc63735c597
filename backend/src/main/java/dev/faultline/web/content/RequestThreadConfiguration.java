package dev.faultline.web.content;

import java.util.concurrent.Executor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.web.reactive.config.BlockingExecutionConfigurer;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/// Runs every handler on its own virtual thread, where it may block on the database and sees one
/// content snapshot. Only filters run on the event loop, and they never block.
@Configuration(proxyBeanMethods = false)
class RequestThreadConfiguration implements WebFluxConfigurer {

  private final ContentSnapshotHolder content;

  RequestThreadConfiguration(ContentSnapshotHolder content) {
    this.content = content;
  }

  @Override
  public void configureBlockingExecution(BlockingExecutionConfigurer configurer) {
    configurer.setExecutor(threads("request-")).setControllerMethodPredicate(_ -> true);
  }

  /// Where event streams are rendered. A stream keeps no thread or snapshot while it waits.
  @Bean
  Scheduler streams() {
    return Schedulers.fromExecutor(threads("stream-"));
  }

  private AsyncTaskExecutor threads(String namePrefix) {
    Executor threads = new VirtualThreadTaskExecutor(namePrefix);
    return task -> threads.execute(() -> content.runPinned(task));
  }
}
