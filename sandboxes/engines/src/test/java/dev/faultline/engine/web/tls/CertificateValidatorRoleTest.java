package dev.faultline.engine.web.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.engine.web.WebRoleRunner;
import dev.faultline.engine.web.api.CertificateStatus;
import dev.faultline.engine.web.api.CertificateValidator;
import dev.faultline.engine.web.world.WebCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateValidatorRoleTest {

  private static final int SEEDS = 40;

  /// Each case makes the reference return `to` where it returned `from`.
  @ParameterizedTest
  @CsvSource({
    "tls-other-host, VALID, UNKNOWN_CA, tls-accept-valid",
    "tls-other-host, WRONG_HOST, VALID, tls-host-name",
    "tls-wildcards, WRONG_HOST, VALID, tls-host-name",
    "tls-forged, UNKNOWN_CA, VALID, tls-trusted-chain",
    "tls-issuers, NOT_A_CA, VALID, tls-issuer",
    "tls-issuers, PATH_TOO_LONG, VALID, tls-issuer",
    "tls-dates, OUTSIDE_VALIDITY, VALID, tls-validity"
  })
  void monitorRejectsAWrongDecision(
      String family, CertificateStatus from, CertificateStatus to, String property) {
    CertificateValidator flawed =
        (chain, host, context) -> {
          CertificateStatus status = new PlainCertificateValidator().validate(chain, host, context);
          return status == from ? to : status;
        };

    new WebRoleRunner("certificate-validator").assertViolates(family, property, () -> flawed);
  }

  /// Also writes the chains to a file, which `src/test/openssl/compare.py` gives to OpenSSL.
  @Test
  void onlyAttackChainsHaveADefect() throws IOException {
    List<String> lines = new ArrayList<>();
    for (CertificateCase kind : CertificateCase.values()) {
      for (int seed = 0; seed < SEEDS; seed++) {
        ChainGenerator.HostAndChain it =
            new ChainGenerator(seed, WebCluster.START_SECONDS).generate(kind);
        boolean isValid =
            CertificateMonitor.defect(it.chain(), it.host(), WebCluster.START_SECONDS).isEmpty();

        assertThat(isValid).as("%s", it).isEqualTo(!kind.isAttack());
        String chain =
            it.chain().stream().map(SimulatedPki::format).collect(Collectors.joining("\t"));
        lines.add(kind + "\t" + isValid + "\t" + it.host() + "\t" + chain);
      }
    }
    Files.write(Path.of("target", "tls-chains.tsv"), lines);
  }

  @ParameterizedTest
  @CsvSource({
    "colour=red, colour=red",
    "until=soon, soon",
    "pathlen=-1, pathlen=-1",
    "ca=yes, ca=yes"
  })
  void parserNamesAnInvalidField(String field, String named) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SimulatedPki.parse("subject=Shop; " + field))
        .withMessage(named);
  }
}
