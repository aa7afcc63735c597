package dev.faultline.engine.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engines;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.Strategy;

/// Runs strategies for one role of the web engine, always with seed 1.
public record WebRoleRunner(String role) {

  public RunOutcome run(String family, Strategy strategy) {
    return Engines.named("web")
        .run(new Scenario(role, family, 1), strategy, new RunOptions(1 << 24, false))
        .outcome();
  }

  public void assertViolates(String family, String property, Strategy strategy) {
    assertThat(run(family, strategy))
        .isInstanceOfSatisfying(
            RunOutcome.Broken.class,
            violation -> assertThat(violation.property()).isEqualTo(property));
  }
}
