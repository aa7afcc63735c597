package dev.faultline.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import dev.faultline.engine.web.api.HttpResponse;
import dev.faultline.engine.web.api.Jwt;
import dev.faultline.engine.web.api.JwtKey;
import dev.faultline.engine.web.api.JwtKeySource;
import dev.faultline.engine.web.api.JwtVerifier;
import dev.faultline.engine.web.api.WebContext;
import dev.faultline.engine.web.jwt.PlainJwtVerifier;
import dev.faultline.engine.web.world.HttpTrafficLog;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Scenario;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.text.ParseException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Gives each token of the generated scenarios to the reference JWT verifier and to Nimbus. A
/// simulated signature is first replaced by a real one, of a key pair that stands in for its
/// signer.
class NimbusJwtComparisonTest {

  private static final int SEEDS = 20;
  private static final int LEEWAY_SECONDS = 30;
  private static final int SIMULATED_BYTES = 16;

  /// By the public key of the signer.
  private static final Map<String, KeyPair> STAND_INS = new HashMap<>();

  /// What the reference decided, and the keys and time that it had.
  private record Decision(boolean isAccepted, List<JwtKey> keys, long nowSeconds) {}

  private static final class RecordingVerifier implements JwtVerifier {

    private final JwtVerifier reference = new PlainJwtVerifier();
    private final List<Decision> decisions = new ArrayList<>();
    private List<JwtKey> keys = List.of();

    @Override
    public HttpResponse verify(Jwt token, JwtKeySource keySource, WebContext context) {
      HttpResponse response = reference.verify(token, url -> keys = keySource.fetch(url), context);
      decisions.add(new Decision(response.status() == 200, keys, context.nowSeconds()));
      return response;
    }
  }

  @Test
  @Tag("integration")
  void referenceAgreesWithNimbus() throws GeneralSecurityException {
    List<Decision> all = new ArrayList<>();

    for (String family :
        List.of("tampering", "header", "claims", "lifetime", "rotation", "flood")) {
      for (int seed = 0; seed < SEEDS; seed++) {
        all.addAll(compare(new Scenario("jwt-verifier", "jwt-" + family, seed)));
      }
    }

    assertThat(all).hasSizeGreaterThan(600).extracting(Decision::isAccepted).contains(true, false);
  }

  private static List<Decision> compare(Scenario scenario) throws GeneralSecurityException {
    RecordingVerifier verifier = new RecordingVerifier();
    RunResult run =
        Engines.named("web").run(scenario, () -> verifier, new RunOptions(1 << 24, true));
    List<String> tokens =
        new HttpTrafficLog(Objects.requireNonNull(run.trace()))
            .entries().stream()
                .map(entry -> ((HttpTrafficLog.ExchangeEntry) entry).request())
                .map(
                    request -> request.header("Authorization").orElseThrow().replace("Bearer ", ""))
                .toList();
    assertThat(verifier.decisions).hasSameSizeAs(tokens);
    for (int i = 0; i < tokens.size(); i++) {
      Decision decision = verifier.decisions.get(i);
      assertThat(decision.isAccepted())
          .as("%s, token %s", scenario, tokens.get(i))
          .isEqualTo(nimbusAccepts(tokens.get(i), decision));
    }
    return verifier.decisions;
  }

  private static boolean nimbusAccepts(String token, Decision decision)
      throws GeneralSecurityException {
    String signed = token.substring(0, token.lastIndexOf('.'));
    byte[] signature = Base64.getUrlDecoder().decode(token.substring(signed.length() + 1));
    boolean isSimulated = signature.length == SIMULATED_BYTES;
    String signer = "a key that is not published";
    List<JWK> keys = new ArrayList<>();
    for (JwtKey key : decision.keys()) {
      X509EncodedKeySpec spec = new X509EncodedKeySpec(Base64.getDecoder().decode(key.material()));
      PublicKey rsa =
          isSimulated
              ? standIn(key.material()).getPublic()
              : KeyFactory.getInstance("RSA").generatePublic(spec);
      signer = Arrays.equals(signature, simulatedSignature(key, signed)) ? key.material() : signer;
      keys.add(new RSAKey.Builder((RSAPublicKey) rsa).keyID(key.id()).build());
    }
    DefaultJWTClaimsVerifier<SecurityContext> claims =
        new DefaultJWTClaimsVerifier<>(
            JwtVerifier.AUDIENCE,
            new JWTClaimsSet.Builder().issuer(JwtVerifier.ISSUER).build(),
            new HashSet<>(List.of("exp"))) {
          @Override
          protected Date currentTime() {
            return Date.from(Instant.ofEpochSecond(decision.nowSeconds()));
          }
        };
    claims.setMaxClockSkew(LEEWAY_SECONDS);
    DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
    processor.setJWTClaimsSetVerifier(claims);
    processor.setJWSKeySelector(
        new JWSVerificationKeySelector<>(
            JWSAlgorithm.RS256, new ImmutableJWKSet<>(new JWKSet(keys))));
    try {
      processor.process(isSimulated ? sign(signed, standIn(signer)) : token, null);
      return true;
    } catch (ParseException | BadJOSEException | JOSEException _) {
      return false;
    }
  }

  private static byte[] simulatedSignature(JwtKey key, String signed)
      throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(("RS256 " + key.material()).getBytes(UTF_8), "HmacSHA256"));
    return Arrays.copyOf(mac.doFinal(signed.getBytes(UTF_8)), SIMULATED_BYTES);
  }

  private static KeyPair standIn(String signer) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(1024);
    return STAND_INS.computeIfAbsent(signer, _ -> generator.generateKeyPair());
  }

  private static String sign(String signed, KeyPair keys) throws GeneralSecurityException {
    Signature rsa = Signature.getInstance("SHA256withRSA");
    rsa.initSign(keys.getPrivate());
    rsa.update(signed.getBytes(UTF_8));
    return signed + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(rsa.sign());
  }
}
