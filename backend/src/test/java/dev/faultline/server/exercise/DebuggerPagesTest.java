package dev.faultline.server.exercise;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.tidy.Shipped;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Who may debug a run, and what a replay leaves unchanged.
@Tag("integration")
class DebuggerPagesTest {

  private static final String COFFEE = "hello-fault/coffee";

  /// Cache-aside with a second delete after 500 ms. In *Run*, only the search refutes it.
  private static final String DOUBLE_DELETE =
      """
      import dev.faultline.engine.cache.api.*;
      import java.util.function.Consumer;
      public class MyApplication implements CacheAside {
        public void read(String key, Consumer<AsideRow> reply, AsideNode node) {
          node.cache().get(key, f -> {
            if (f.row().isPresent()) reply.accept(f.row().get());
            else node.database().read(key, row -> {
              node.cache().set(row, r -> {});
              reply.accept(row);
            });
          });
        }
        public void write(AsideWrite w, Consumer<Boolean> reply, AsideNode node) {
          node.database().write(w, row -> {
            node.cache().delete(w.key(), r -> {});
            node.after(500_000, () -> node.cache().delete(w.key(), r -> {}));
            reply.accept(row.isPresent());
          });
        }
      }
      """;

  /// A graded submission with a failing run.
  private record Failure(Browser owner, String url, String page) {

    static Failure of(String exercise, String strategy) {
      return ofSource(exercise, Shipped.strategy(exercise, strategy));
    }

    static Failure ofSource(String exercise, String source) {
      Browser owner = SharedServers.real().browser();
      String url = "/en/submissions/" + owner.submitForId(exercise, source);
      owner.body(url + "/events");
      return new Failure(owner, url, owner.body(url));
    }

    /// The failure that *Run* shows, which has no hidden runs.
    static Failure ofRun(String exercise, String source) {
      Browser owner = SharedServers.real().browser();
      String url =
          String.valueOf(owner.submit(exercise, source, "run").getResponseHeaders().getLocation());
      owner.body(url + "/events");
      return new Failure(owner, url, owner.body(url));
    }

    String run() {
      return find("/runs/(\\w+)", page);
    }

    String observations(String language, String run) {
      return owner.body(url.replace("/en/", "/" + language + "/") + "/observations?run=" + run);
    }

    String debug(String... fields) {
      return String.valueOf(owner.post(url + "/debug", fields).getResponseBody());
    }
  }

  @Test
  void onlyTheOwnerSeesCodeAndFields() {
    Failure failure = Failure.of(COFFEE, "GivesUpAfterFive");
    Browser other = SharedServers.real().browser();
    String panel = find("/explore/([\\w.-]+)", failure.page());
    failure.owner().post(failure.url() + "/shared");
    String shared = find("(/en/shared/[\\w-]+)", failure.owner().body(failure.url()));

    assertThat(failure.debug("run", failure.run())).contains("data-timeline", "implements");
    assertThat(failure.debug("panel", panel))
        .contains("data-timeline")
        .doesNotContain("spacetime-run");
    assertThat(other.post(failure.url() + "/debug", "panel", panel).getStatus().value())
        .isEqualTo(404);
    assertThat(other.body(shared)).doesNotContain("/observations", "data-debug", "implements");
    assertThat(other.body("/en/runs/" + failure.run())).doesNotContain("data-debug", "implements");
  }

  @Test
  void runThatIsTooLargeForATestHasNoButtonToSaveIt() {
    Failure small = Failure.of(COFFEE, "GivesUpAfterFive");
    Failure large = Failure.of("eviction/lru", "SearchesThemAll");

    assertThat(save(small)).isEqualTo(204);
    assertThat(small.page()).contains("test-save");
    assertThat(save(large)).isEqualTo(413);
    assertThat(large.page()).contains("data-debug").doesNotContain("test-save");
  }

  @Test
  void runOfASearchSaysThatItsTimesAreSteps() {
    String notice = "Exhaustive search ignores durations";

    assertThat(Failure.ofRun("cache-aside/application", DOUBLE_DELETE).page()).contains(notice);
    assertThat(Failure.of(COFFEE, "GivesUpAfterFive").page()).doesNotContain(notice);
  }

  @Test
  void staleSetIsBlamedAndNotItsEmptyAcknowledgement() {
    Failure failure = Failure.ofRun("cache-aside/application", DOUBLE_DELETE);

    assertThat(failure.observations("en", failure.run()))
        .containsSubsequence("<code>Store</code>", "sent later", "Delete, Delete", "cache().set(")
        .contains("value=10, version=1")
        .doesNotContain("no effect was recorded");
  }

  @Test
  void shareLinkHasTheDebuggerOnlyWhileItIncludesTheCode() {
    Failure failure = Failure.of(COFFEE, "GivesUpAfterFive");
    Browser other = SharedServers.real().browser();
    failure.owner().post(failure.url() + "/shared");
    String debug = find("(/en/shared/[\\w-]+)", failure.owner().body(failure.url())) + "/debug";

    failure.owner().post(failure.url() + "/shared/code?include=true");
    assertThat(other.post(debug).getResponseBody()).contains("data-timeline", "implements");
    failure.owner().post(failure.url() + "/shared/code");
    assertThat(other.post(debug).getStatus().value()).isEqualTo(404);
  }

  @Test
  void ownerGetsObservationsOfTheRunThatTheCodeReproduces() {
    Failure failure = Failure.of(COFFEE, "DoesNothing");

    assertThat(failure.page()).contains(failure.url() + "/observations?run=" + failure.run());
    assertThat(failure.observations("en", failure.run()))
        .contains("Callback without effect", "<code>onCall</code>", "data-location");
    assertThat(failure.observations("zh", failure.run())).contains("没有效果的回调");
    for (String other : List.of("x", Failure.of(COFFEE, "GivesUpAfterFive").run())) {
      assertThat(
              failure.owner().get(failure.url() + "/observations?run=" + other).getResponseBody())
          .isBlank();
    }
  }

  @Test
  void tryingAFixSubmitsNothing() {
    Failure failure = Failure.of(COFFEE, "GivesUpAfterFive");
    String latest = "/en/exercises/" + COFFEE + "/latest";
    String before = failure.owner().body(latest);

    assertThat(failure.debug("run", failure.run(), "source", Shipped.strategy(COFFEE, "Reference")))
        .contains("this run passes");
    assertThat(
            failure.debug("run", failure.run(), "source", Shipped.strategy(COFFEE, "DoesNothing")))
        .contains("still fails");
    assertThat(failure.debug("run", failure.run(), "source", "class <b>"))
        .contains("cannot run", "line 1");
    assertThat(failure.owner().body(latest)).isEqualTo(before);
  }

  @Test
  void runThatIsTooLongOpensAsAnExcerptButAFixMustPassAllOfIt() {
    String reference = Shipped.strategy(COFFEE, "Reference");
    String endless =
        reference.replace("10_000", "0").replace("context.send(context.server(), request);", "");
    Failure failure = Failure.ofSource(COFFEE, endless);

    assertThat(failure.page())
        .contains(
            "class=\"finding\">No delay", "data-reason=\"cycle\"", "more events are not shown");
    assertThat(failure.debug("run", failure.run()))
        .contains("data-timeline", "data-outcome=\"failed\"", "End of the excerpt");
    assertThat(failure.debug("run", failure.run(), "source", endless)).contains("still fails");
    assertThat(failure.debug("run", failure.run(), "source", reference))
        .contains("this run passes");
  }

  @Test
  void runThatTheCodeDoesNotReproduceIsRefused() {
    Failure failure = Failure.of(COFFEE, "GivesUpAfterFive");

    assertThat(failure.debug("run", Failure.of(COFFEE, "DoesNothing").run()))
        .contains("no longer reproduces");
    for (String field : List.of("run", "panel", "script", "call", "other")) {
      assertThat(failure.owner().post(failure.url() + "/debug", field, "\0x").getStatus().value())
          .as(field)
          .isIn(400, 404);
    }
  }

  @Test
  void trafficIsRecordedInWindowsOfCalls() {
    Failure failure = Failure.of("load-balancing/requests", "Starter");

    JsonNode first = timeline(failure.debug("run", failure.run(), "call", "0"));
    JsonNode last = timeline(failure.debug("script", "", "millis", "999999"));

    assertThat(first.at("/steps/0/call/text").asString()).isEqualTo("new()");
    assertThat(last.get("firstCall").asInt())
        .isPositive()
        .isEqualTo(last.get("totalCalls").asInt() - last.get("steps").size());
  }

  @Test
  void passSaysWhatItSurvivedBesideTheReferenceToItsOwnerOnly() {
    Failure pass = Failure.of(COFFEE, "Reference");
    Failure failure = Failure.of(COFFEE, "GivesUpAfterFive");

    assertThat(pass.page()).contains(pass.url() + "/summary");
    assertThat(pass.owner().body(pass.url() + "/summary"))
        .contains("survived", "lost messages", "Reference")
        .containsPattern("Mean latency</th>(<td>[0-9.,]+ ms</td>)\\1");
    assertThat(failure.owner().get(pass.url() + "/summary").getStatus().value()).isEqualTo(404);
    assertThat(failure.owner().get(failure.url() + "/summary").getResponseBody()).isBlank();
    assertThat(pass.owner().body("/en/mine"))
        .containsSubsequence("Stages passed: 5", "Exercises completed: 1", "5 of 5 stages passed");
  }

  @Test
  void missedDeadlineOfACustomSpecOpensOnTheMessageThatRepeats() {
    Failure failure = Failure.of("partitioned-log/consumer", "CommitsLastOffset");
    String debugger = failure.debug("run", failure.run());
    JsonNode timeline = timeline(debugger);

    assertThat(failure.page()).containsPattern("Repeated since, by type: Commit");
    assertThat(debugger).contains("Violated rule: ", "data-reason=\"last-progress\"");
    assertThat(timeline.get("steps").get(timeline.get("selected").asInt()).toString())
        .contains("Commit(");
  }

  /// Its plan has no fault but the network's, and a fault-free run has a shorter deadline.
  @Test
  void gossipThatNeverConvergesCanBeDebugged() {
    Failure failure = Failure.of("gossip/peer", "DirectMail");

    assertThat(failure.debug("run", failure.run())).contains("data-timeline", "No convergence");
  }

  private static int save(Failure failure) {
    return failure
        .owner()
        .post(failure.url() + "/tests", "run", failure.run(), "name", "mine")
        .getStatus()
        .value();
  }

  private static JsonNode timeline(String html) {
    return JsonMapper.shared()
        .readTree(HtmlUtils.htmlUnescape(find("data-timeline=\"([^\"]+)", html)));
  }

  private static String find(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(text))
        .group(1);
  }
}
