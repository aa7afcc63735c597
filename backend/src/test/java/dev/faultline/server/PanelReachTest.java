package dev.faultline.server;

import static dev.faultline.server.TextOrder.inOrder;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engines;
import dev.faultline.sim.replay.ReplayableRun;
import dev.faultline.sim.replay.ShareLinkToken;
import dev.faultline.submission.run.FailingRunTable;
import dev.faultline.submission.run.StoredFailingRun;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// What a panel offers for a role, and how far it follows a run.
class PanelReachTest extends WithServer {

  private static final String CUT_SHORT = "class=\"note cut-short\"[^>]* data-from=\"(%s)\"";

  @Test
  void cutsComeFirstWhereTheyAreWhatTheRoleIsAbout() {
    assertThat(opened("consensus/cap-both"))
        .containsOnlyOnce("value=\"cut\"")
        .has(inOrder("value=\"cut\"", "class=\"under-way\""));
    assertThat(opened("consensus/duel"))
        .containsOnlyOnce("value=\"cut\"")
        .has(inOrder("class=\"under-way\"", "value=\"cut\""));
  }

  @Test
  void sharedMemoryOffersNothingOfNetworksAndDisks() {
    assertThat(opened("memory/one-message"))
        .contains("value=\"hold.", "value=\"crash.0\"")
        .doesNotContain("value=\"drop.", "value=\"duplicate.", "value=\"cut\"", "-sync.");
  }

  @Test
  void runThatWouldGoOnSaysSoAtItsLastStep() {
    assertThat(opened("consensus/cap-both")).containsPattern(CUT_SHORT.formatted("6\\d\\d|599"));
    assertThat(opened("memory/one-message")).doesNotContain("cut-short");
  }

  @Test
  void longFailingRunIsFollowedBeyondWhereItBroke() {
    String replay =
        ReplayableRun.of(Engines.named("consensus").preset("cap-both").orElseThrow()).encode();
    String json = FailingRun.run().json().replaceAll("}$", ",\"replay\":\"" + replay + "\"}");
    StoredFailingRun run = new StoredFailingRun(json, 1_500, FailingRun.run().says());
    server.context().getBean(FailingRunTable.class).keep(run);
    ShareLinkToken.Panel panel =
        new ShareLinkToken.Panel(
            "consensus",
            Engines.named("consensus").version(),
            new ShareLinkToken.Base.Run(run.hash()),
            new ShareLinkToken.Whose.Engine(),
            List.of());

    assertThat(body("/en/explore/" + panel.encode() + "?at=1500"))
        .containsPattern("data-at=\"15\\d\\d\"")
        .containsPattern(CUT_SHORT.formatted("2\\d{3}"));
  }

  private static String opened(String preset) {
    URI panel = server.browser().get("/en/explore/" + preset).getResponseHeaders().getLocation();
    return body(Objects.requireNonNull(panel).toString());
  }

  private static String body(String path) {
    return Objects.requireNonNull(server.browser().get(path).getResponseBody());
  }
}
