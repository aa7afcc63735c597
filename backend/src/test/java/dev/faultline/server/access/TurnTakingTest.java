package dev.faultline.server.access;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.ComputeLimiter;
import dev.faultline.infrastructure.web.StoresWork;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.TestCase;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.WithServer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.reactive.HandlerAdapter;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;

/// Walks all routes, so that none can escape the limiter.
class TurnTakingTest extends WithServer {

  @Test
  void everyRouteIsCalledThroughTheLimiter() {
    List<HandlerAdapter> adapters =
        new ArrayList<>(server.context().getBeansOfType(HandlerAdapter.class).values());
    AnnotationAwareOrderComparator.sort(adapters);

    assertThat(handlers())
        .hasSizeGreaterThan(200)
        .allSatisfy(handler ->
            assertThat(adapters.stream().filter(it -> it.supports(handler)).findFirst())
                .map(it -> it.getClass().getSimpleName())
                .contains("TurnTakingHandlerAdapter"));
  }

  @Test
  void onlyTheRoutesThatStoreWorkAreExempt() {
    assertThat(handlers())
        .filteredOn(it -> it.hasMethodAnnotation(StoresWork.class))
        .map(it -> it.getBeanType().getSimpleName() + "." + it.getMethod().getName())
        .containsExactlyInAnyOrder(
            "AnswerFilePages.upload",
            "AnswerPages.submit",
            "CasePages.submit",
            "IdeSubmissionApi.submit",
            "MarkedCheckPages.answer",
            "MarkedCheckPages.save",
            "PuzzlePages.submit",
            "QuizPages.save",
            "SourceFileUploadApi.submit",
            "SubmissionApi.submit",
            "SubmissionPages.submit");
  }

  @Test
  void visitorsFloodHoldsUpNeitherTheirWorkNorAnotherVisitor() throws Exception {
    Browser flooder = TestCourse.create(server).learner().browser();
    ComputeLimiter limiter = server.context().getBean(ComputeLimiter.class);
    List<Thread> flood = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      flood.add(
          Thread.ofVirtual()
              .start(
                  new FutureTask<>(
                      () ->
                          limiter.takeTurn(
                              flooder.cookie("session"),
                              MockServerWebExchange.from(MockServerHttpRequest.get("/"))),
                      true)));
    }
    TestServer.await(() -> flood.stream().noneMatch(it -> it.getState() == Thread.State.RUNNABLE));
    FutureTask<String> ownSearch = new FutureTask<>(() -> flooder.body("/en/search?q=paxos"));
    Thread.ofVirtual().start(ownSearch);

    assertThat(server.browser().body("/en/glossary")).isNotEmpty();
    TestCase study = TestCase.of(server, TestCase.FIRST);
    assertThat(study.post(flooder, study.right()).getStatus().value()).isEqualTo(303);

    assertThat(ownSearch).isNotDone();
    flood.forEach(Thread::interrupt);
    assertThat(ownSearch.get()).has(mainText("Paxos"));
  }

  private static List<HandlerMethod> handlers() {
    return server.context().getBeansOfType(RequestMappingHandlerMapping.class).values().stream()
        .flatMap(mapping -> mapping.getHandlerMethods().values().stream())
        .toList();
  }
}
