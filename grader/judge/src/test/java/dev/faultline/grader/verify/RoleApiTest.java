package dev.faultline.grader.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.wording.GraderMessages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleApiTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          consensus.api.Acceptor      | clock  | read it from context.nowMicros().
          consensus.api.Acceptor      | disk   | with context.disk().
          traffic.api.CircuitBreaker  | clock  | read it from nowMicros.
          traffic.api.CircuitBreaker  | random | repeatable: use new Random(seed)
          traffic.api.CircuitBreaker  | disk   | There is no file system. Use fields
          traffic.api.RequestBalancer | random | use random, or
          commit.api.TransactionProxy | timer  | use pool.setTimer(…).
          """)
  void adviceNamesWhatTheRoleHas(String role, String remedy, String advice) {
    VerifierFinding finding =
        new VerifierFinding("A.java", 1, "forbidden.method", "It", "remedy." + remedy);

    assertThat(GraderMessages.EN.render(finding.says(new RoleApi("dev.faultline.engine." + role))))
        .contains(advice);
  }

  @Test
  void onlyAdviceThatDependsOnTheRoleHasASecondTextAndNoneAssumesAContext() {
    assertThat(Remedies.load().all().values())
        .allSatisfy(remedy -> {
          assertThat(GraderMessages.EN.has(remedy + ".none"))
              .as(remedy)
              .isEqualTo(RoleApi.affects(remedy));
          VerifierFinding finding =
              new VerifierFinding("A.java", 1, "forbidden.method", "It", remedy);
          var says = finding.says(new RoleApi("dev.faultline.engine.traffic.api.CircuitBreaker"));
          assertThat(GraderMessages.EN.render(says) + GraderMessages.ZH.render(says))
              .doesNotContainIgnoringCase("context");
        });
  }
}
