package dev.faultline.engine.web.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.web.api.HttpRequest;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.View;
import dev.faultline.sim.Widget;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// The animated attacks show what the lesson says they show.
class LoginPresetsTest {

  private static final String TAKEOVER = "lamp.login-takeover ";
  private static final String BLOCKED = "lamp.login-blocked ";

  @Test
  void stuffingSucceedsWithoutReachingALimit() {
    View view = run("stuffing");

    assertThat(indicators(view)).containsExactly(TAKEOVER + "user3");
    assertThat(tallies(view)).isNotEmpty().allMatch(text -> text.contains(" · 1/"));
  }

  @Test
  void sprayingBlocksBobUnlessHisDeviceIsKnown() {
    assertThat(indicators(run("spraying"))).containsExactly(TAKEOVER + "user7", BLOCKED + "bob");
    assertThat(indicators(run("spraying", new ManualAction.Ask(3, 2, "enter-password"))))
        .containsExactly(TAKEOVER + "user7");
  }

  @Test
  void lockoutBlocksOnlyThePhoneInBothRounds() {
    View view = run("lockout");

    assertThat(view.cells())
        .filteredOn(cell -> cell.name().equals("cell.login-429") && !cell.value().equals("0"))
        .map(cell -> cell.lane() + ": " + cell.value())
        .containsExactly("2: 1", "2: 2");
    assertThat(tallies(view)).contains("alice · 5/5").doesNotContain("alice · 6/5");
  }

  @Test
  void requestThatIsNotTheFormIsRefusedWithoutAnAttempt() {
    HttpRequest form = LoginFormHandler.FORM;

    assertThat(LoginFormHandler.isLogin(form.withBody("user=&password="))).isTrue();
    assertThat(LoginFormHandler.isLogin(form.withBody("superuser=a&password=b"))).isFalse();
    assertThat(LoginFormHandler.isLogin(form.withBody("user=a"))).isFalse();
  }

  private static View run(String attack, ManualAction... actions) {
    Engine engine = Engines.named("web");
    RunSpec spec =
        engine.preset(LoginPresets.ANIMATED + attack).orElseThrow().toRunSpec(List.of(actions));
    RunResult result = engine.run(spec, engine.plain("login-guard"), new RunOptions(1 << 24, true));
    return engine.view(Objects.requireNonNull(result.trace()));
  }

  private static List<String> indicators(View view) {
    return view.indicators().stream()
        .map(indicator -> indicator.name() + " " + indicator.says().arguments().getFirst())
        .toList();
  }

  private static List<String> tallies(View view) {
    return view.drawings().stream()
        .map(it -> (Widget.Bars) it.widget())
        .flatMap(it ->
            it.bars().stream()
                .map(bar ->
                    bar.label().text().arguments().getFirst()
                        + " · "
                        + bar.value()
                        + "/"
                        + it.max()))
        .toList();
  }
}
