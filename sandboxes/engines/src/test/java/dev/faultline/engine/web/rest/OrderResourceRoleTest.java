package dev.faultline.engine.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.web.WebRoleRunner;
import dev.faultline.engine.web.api.HttpHeader;
import dev.faultline.engine.web.api.HttpRequest;
import dev.faultline.engine.web.api.HttpResponse;
import dev.faultline.engine.web.api.OrderResource;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.trace.RunNarration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderResourceRoleTest {

  private static final OrderResource REFERENCE = new PlainOrderResource();

  /// Each case makes the reference return `status` where its check `check` decided otherwise.
  @ParameterizedTest
  @CsvSource({
    "rest-revalidation, unchanged, 200, rest-etag",
    "rest-revalidation, read, 304, rest-etag",
    "rest-revalidation, no-order, 200, rest-effect",
    "rest-two-editors, written, 412, rest-effect",
    "rest-preconditions, stale, 204, rest-no-lost-update",
    "rest-preconditions, unconditional, 412, rest-no-lost-update",
    "rest-retried-post, created, 201, rest-effect",
    "rest-retried-post, repeated, 409, rest-idempotent-post",
    "rest-reused-key, key-reused, 201, rest-idempotent-post"
  })
  void monitorRejectsAWrongResponse(String family, String check, int status, String property) {
    OrderResource flawed =
        (request, orders, context) -> {
          HttpResponse response = REFERENCE.handle(request, orders, context);
          return response.explanation().equals(check) ? HttpResponse.of(status) : response;
        };

    assertViolates(family, flawed, property);
  }

  @Test
  void monitorRejectsAWriteThatWasReportedAsRefused() {
    OrderResource flawed =
        (request, orders, context) -> {
          HttpResponse response = REFERENCE.handle(request, orders, context);
          if (response.status() == 412) {
            orders.update("1", request.body());
          }
          return response;
        };

    assertViolates("rest-preconditions", flawed, "rest-effect");
  }

  @ParameterizedTest
  @CsvSource({
    "rest-revalidation, If-None-Match, rest-etag",
    "rest-preconditions, If-Match, rest-no-lost-update"
  })
  void monitorRejectsAMatchWithAnInventedEtag(String family, String header, String property) {
    OrderResource flawed =
        (request, orders, context) -> {
          List<HttpHeader> headers =
              request.headers().stream()
                  .map(it ->
                      it.name().equals(header)
                          ? new HttpHeader(
                              header, it.value().replaceFirst("^\"\\D*(\\d).*", "\"$1\""))
                          : it)
                  .toList();
          var lenient = new HttpRequest(request.method(), request.url(), headers, request.body());
          return REFERENCE.handle(lenient, orders, context);
        };

    assertViolates(family, flawed, property);
  }

  @Test
  void locationMayBeAnAbsoluteUrl() {
    OrderResource absolute =
        (request, orders, context) -> {
          HttpResponse response = REFERENCE.handle(request, orders, context);
          return response
              .header("Location")
              .map(path ->
                  HttpResponse.of(201).withHeader("Location", request.url().origin() + path))
              .orElse(response);
        };

    assertThat(run("rest-retried-post", absolute)).isEqualTo(run("rest-retried-post", REFERENCE));
  }

  @Test
  void referenceHandlesRetriesAfterAnyDelay() {
    for (int seed = 0; seed < 100; seed++) {
      Scenario scenario = new Scenario("order-resource", "rest-reused-key", seed);
      RunResult result =
          Engines.named("web").run(scenario, () -> REFERENCE, new RunOptions(1 << 24, false));

      assertThat(result.outcome()).as("seed %d", seed).isInstanceOf(RunOutcome.Passed.class);
    }
  }

  @Test
  void lateRetryIsExplainedWithTheAgeOfItsKey() {
    long[] firstCreatedSeconds = {0};
    OrderResource expiring =
        (request, orders, context) -> {
          HttpResponse response = REFERENCE.handle(request, orders, context);
          if (response.explanation().equals("created") && firstCreatedSeconds[0] == 0) {
            firstCreatedSeconds[0] = context.nowSeconds();
          }
          boolean isLate =
              context.nowSeconds() - firstCreatedSeconds[0] > 3_600
                  && response.explanation().equals("repeated");
          return isLate ? HttpResponse.of(409) : response;
        };

    RunResult failed =
        IntStream.range(0, 100)
            .mapToObj(seed -> new Scenario("order-resource", "rest-reused-key", seed))
            .map(it -> Engines.named("web").run(it, () -> expiring, new RunOptions(1 << 24, true)))
            .filter(it -> it.outcome() instanceof RunOutcome.Broken)
            .findFirst()
            .orElseThrow();

    assertThat(
            SentenceRenderer.of("web", Locale.ENGLISH)
                .render(((RunOutcome.Broken) failed.outcome()).says()))
        .containsPattern("The key was first used \\d+ h \\d+ min earlier");
    assertThat(RunNarration.of(Objects.requireNonNull(failed.trace()), 0, Locale.ENGLISH).lines())
        .anyMatch(line -> line.contains("your client starts"))
        .anyMatch(line -> line.matches(" *\\d+:\\d\\d:\\d\\d\\.\\d{3} .*"));
  }

  private static RunOutcome run(String family, OrderResource resource) {
    return new WebRoleRunner("order-resource").run(family, () -> resource);
  }

  private static void assertViolates(String family, OrderResource flawed, String property) {
    new WebRoleRunner("order-resource").assertViolates(family, property, () -> flawed);
  }
}
