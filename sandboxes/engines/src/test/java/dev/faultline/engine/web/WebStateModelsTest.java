package dev.faultline.engine.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Trace;
import dev.faultline.sim.Widget;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The widgets of the web roles show the state at the end of a preset. A `!` marks a failed item.
class WebStateModelsTest {

  private static final Engine ENGINE = Engines.named("web");

  @Test
  void saveMakesTheOtherEditorsCopyOutOfDate() {
    assertThat(widgets("rest-conflict"))
        .containsEntry("Orders", "/orders/1 | tea, milk | 2")
        .containsEntry("bob: Local copy", "tea (out of date) | ETag \"1\"");
  }

  @Test
  void eavesdropperLearnsABasicPasswordButOnlyADigestHash() {
    String captured = "mallory: Eavesdropped from http";

    assertThat(widgets("auth-router")).containsEntry(captured, "alice:wonderland");
    assertThat(widgets("auth-nonce").get(captured)).startsWith("hash ").endsWith("(alice, nc=1)");
    assertThat(widgets("auth-nonce").values()).noneMatch(it -> it.contains("wonderland"));
  }

  @Test
  void permissionsFollowInheritance() {
    String title = "Role-based access control";
    String removal = "you: DELETE https://shop.example/roles/manager/juniors/approver";

    assertThat(widgets("access-matrix").get(title))
        .contains("bob (acme) | manager | approve, read");
    assertThat(widgets("access-matrix", removal).get(title)).doesNotContain("approve");
  }

  @Test
  void logoutReachesTheOtherReplicaLater() {
    assertThat(widgets("session-replicated", "alice: sign-out").toString())
        .contains("alice | stored", "alice | ended");
    assertThat(widgets("session-replicated", "alice: sign-out", "alice: wait 10").toString())
        .contains("alice | ended")
        .doesNotContain("stored");
  }

  @Test
  void stolenCookieIsMarkedAsACopy() {
    assertThat(widgets("session-central", "mallory: copy-cookie 0").get("mallory: Cookie jar"))
        .matches("__Host-sid=.{6}… \\(copied\\)");
  }

  @Test
  void backupShowsUnsaltedHashesAndTheirPasswords() {
    Map<String, String> widgets = widgets("password-leak", "mallory: crack");

    assertThat(widgets.get("As of the last leaked backup"))
        .startsWith("alice | sha256 (fast) | none");
    assertThat(widgets)
        .containsEntry("mallory: Passwords obtained", "!alice: wonderland | !bob: wonderland");
  }

  @Test
  void tokenIsDecodedWithTheMemberThatFailed() {
    assertThat(widgets("jwt-attacks", "mallory: forge none").get("JSON Web Token, decoded"))
        .contains("Header | !alg: none", "sub: alice", "Signature | none");
  }

  @Test
  void chainEndsAtTheTrustedRoot() {
    Map<String, String> widgets = widgets("tls-own-certificate");

    assertThat(widgets.get("Certificate chain that Alice received"))
        .startsWith("Mallory (for evil.example)")
        .contains("| Issuing CA", "| Root A (in the trust store)");
    assertThat(widgets)
        .containsEntry("Alice’s decision", "!aborts: the certificate is not for shop.example");
  }

  /// The text of each widget by its node and title, after pressing `buttons`.
  private static Map<String, String> widgets(String name, String... buttons) {
    Preset preset = ENGINE.preset(name).orElseThrow();
    List<ManualAction> actions = new ArrayList<>();
    Trace trace = run(preset, actions);
    for (String button : buttons) {
      int node = trace.nodes().indexOf(button.substring(0, button.indexOf(':')));
      actions.add(new ManualAction.Ask(trace.events().size() - 1, node, button));
      trace = run(preset, actions);
    }
    SentenceRenderer messages = SentenceRenderer.of(trace, Locale.ENGLISH);
    Map<String, String> texts = new TreeMap<>();
    for (var drawing : ENGINE.view(trace).drawings()) {
      texts.put(
          (drawing.lane() < 0 ? "" : trace.nodes().get(drawing.lane()) + ": ")
              + messages.render(drawing.title()),
          items(drawing.widget()).map(it -> text(it, messages)).collect(Collectors.joining(" | ")));
    }
    return texts;
  }

  private static Trace run(Preset preset, List<ManualAction> actions) {
    return Objects.requireNonNull(
        ENGINE
            .run(
                preset.toRunSpec(actions),
                ENGINE.plain(preset.role()),
                new RunOptions(1 << 24, true))
            .trace());
  }

  private static Stream<Widget.Item> items(Widget widget) {
    if (widget instanceof Widget.Table table) {
      return table.rows().stream().flatMap(List::stream);
    }
    return (widget instanceof Widget.Chain chain ? chain.items() : ((Widget.Slots) widget).items())
        .stream();
  }

  private static String text(Widget.Item item, SentenceRenderer messages) {
    return (item.style() == Widget.Style.FAILED ? "!" : "")
        + messages.render(item.text())
        + item.notes().stream()
            .map(it -> " (" + messages.render(it) + ")")
            .collect(Collectors.joining());
  }
}
