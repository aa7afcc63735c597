package dev.faultline.engine.web.jwt;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.faultline.engine.web.api.Jwt;
import dev.faultline.engine.web.api.JwtKey;
import java.io.File;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.RSAPublicKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Checks the parser and the RS256 verification against published test vectors.
class JwsVectorsTest {

  /// The example of RFC 7515, appendix A.2.
  private static final String PAYLOAD =
      "eyJpc3MiOiJqb2UiLA0KICJleHAiOjEzMDA4MTkzODAsDQogImh0dHA6Ly9leGFtcGxlLmNvbS9pc19yb290Ijp0cnVlfQ";

  private static final String SIGNATURE =
      "cC4hiUPoj9Eetdgtv3hF80EGrhuB__dzERat0XF9g2VtQgr9PJbu3XOiZj5RZmh7AAuHIm4Bh-0Qc_lF5YKt_O8W2Fp5jujGbds9uJdbF9CUAr7t1dnZcAcQjbKBYNX4BAynRFdiuB--f_nZLgrnbyTyWzO75vRK5h6xBArLIARNPvkSjtQBMHlb1L07Qe7K0GarZRmB_eSN9383LcOLn6_dO--xi12jzDwusC-eOkHWEsqtFZESc6BfI7noOPqvhJ1phCnvWh6IeYI2w9QOYEUipUTI8np6LbgGY9Fs98rqVt5AXLIhWkWywlVmtVrBp0igcN_IoypGlUPQGe77Rw";
  private static final String MODULUS =
      "ofgWCuLjybRlzo0tZWJjNiuSfb4p4fAkd_wWJcyQoTbji9k0l8W26mPddxHmfHQp-Vaw-4qPCJrcS2mJPMEzP1Pt0Bm4d4QlL-yRT-SFd2lZS-pCgNMsD1W_YpRPEwOWvG6b32690r2jZ47soMZo9wGzjb_7OMg0LOL-bSf63kpaSHSXndS5z5rexMdbBYUsLA9e-KXBdQOS-UTo7WTBEMa2R2CapHg665xsmtdVMTBQY4uDZlxvb3qCo5ZwKh9kG4LT6_I5IhlJH7aGhyxXFvUK-DWNmoudF8NAco9_h9iaGNj8q2ethFkMLs91kzk2PAcDTW9gb54h4FRWyuXpoQ";

  @Test
  void rfc7515ExampleIsParsedAndVerified() throws GeneralSecurityException {
    JwtKey key = new JwtKey("", "RS256", material(MODULUS, "AQAB"));
    String signed = "eyJhbGciOiJSUzI1NiJ9." + PAYLOAD + ".";

    Jwt token = new CompactJwt(signed + SIGNATURE);

    assertThat(token.claim("iss")).isEqualTo("joe");
    assertThat(token.time("exp")).contains(1_300_819_380L);
    assertThat(token.hasValidSignature("RS256", key)).isTrue();
    // The cached result for the correct signature must not apply to another one.
    assertThat(
            new CompactJwt(signed + "d" + SIGNATURE.substring(1)).hasValidSignature("RS256", key))
        .isFalse();
  }

  /// Needs a checkout of `C2SP/wycheproof`, which `-Dwycheproof=FOLDER` names. Its payloads are not
  /// JSON, so this covers only the encoding and the signature.
  @Test
  @Tag("full")
  @EnabledIfSystemProperty(named = "wycheproof", matches = ".+")
  void wycheproofCasesForRs256Agree() throws GeneralSecurityException {
    File file =
        new File(System.getProperty("wycheproof"), "testvectors_v1/json_web_signature_test.json");
    List<Boolean> results = new ArrayList<>();

    for (Config group : ConfigFactory.parseFile(file).getConfigList("testGroups")) {
      if (group.hasPath("public.alg") && group.getString("public.alg").equals("RS256")) {
        String material = material(group.getString("public.n"), group.getString("public.e"));
        for (Config test : group.getConfigList("tests")) {
          boolean isValid = verifies(test.getString("jws"), material);
          assertThat(isValid)
              .as("case %d", test.getInt("tcId"))
              .isEqualTo(test.getString("result").equals("valid"));
          results.add(isValid);
        }
      }
    }

    assertThat(results).hasSize(233);
  }

  private static boolean verifies(String text, String material) {
    int dot = text.lastIndexOf('.');
    try {
      byte[] signature = CompactJwt.decode(text.substring(dot + 1));
      return dot > 0 && CompactJwt.verifyRsa(material, text.substring(0, dot), signature);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  private static String material(String modulus, String exponent) throws GeneralSecurityException {
    RSAPublicKeySpec spec =
        new RSAPublicKeySpec(
            new BigInteger(1, CompactJwt.decode(modulus)),
            new BigInteger(1, CompactJwt.decode(exponent)));
    return Base64.getEncoder()
        .encodeToString(KeyFactory.getInstance("RSA").generatePublic(spec).getEncoded());
  }
}
