package dev.faultline.teaching.lti;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.WithLtiPlatform;
import org.junit.jupiter.api.Test;

class LtiScoreTableTest extends WithLtiPlatform {

  @Test
  void courseHasGradesToSendOnceALaunchBringsALineItem() {
    LtiScoreTable scores = bean(LtiScoreTable.class);
    assertThat(scores.courses()).isEmpty();

    launch(server.browser(), graded("ann"));

    assertThat(scores.courses()).containsExactly(course);
  }
}
