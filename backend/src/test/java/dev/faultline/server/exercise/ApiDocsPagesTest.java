package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.elementsInOrder;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.oneElement;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.WithServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApiDocsPagesTest extends WithServer {

  @ParameterizedTest
  @CsvSource({
    "en,Allowed JDK classes,Whether this ballot is lower than other.",
    "zh,允许使用的 JDK 类,此编号是否小于 other。"
  })
  void pageListsTypesMethodsAndAllowedJdkClasses(String language, String jdk, String comment) {
    var response = server.browser().get("/" + language + "/apidocs/consensus");

    assertThat(response.getStatus().value()).isEqualTo(200);
    assertThat(response.getResponseHeaders().getETag()).isNotNull();
    assertThat(response.getResponseBody())
        .has(mainText("boolean isBelow(Ballot other)", jdk))
        .has(elements("#api-Ballot"))
        .has(mainText(comment))
        .has(elementWithText(".apidocs-doc code", "other"))
        .has(mainText("Map.Entry", "comparingByKey"));
  }

  @Test
  void exercisePageBeginsWithItsOwnTypesAndListsEachTypeOnce() {
    assertThat(server.browser().body("/zh/exercises/tcc/participant/apidocs"))
        .has(
            elementsInOrder(
                ":containsOwn(这道练习用到的类型)",
                "#api-TccParticipant",
                "#api-TccDb",
                ":containsOwn(其他类型)",
                "[id^=api-Saga]"))
        .has(oneElement("#api-TccDb"));
  }

  @Test
  void fragmentHasNoElementIds() {
    String fragment = server.browser().get("/en/apidocs/consensus/folded").getResponseBody();

    assertThat(fragment)
        .has(mainText("isBelow"))
        .has(noElement("[id]", "[open]"))
        .doesNotContain("<html");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/en/apidocs/nothing",
        "/en/apidocs/nothing/folded",
        "/en/apidocs/..%2Fx",
        "/en/apidocs/Consensus"
      })
  void unknownEngineIsNotFound(String path) {
    assertThat(server.browser().get(path).getStatus().is4xxClientError()).isTrue();
  }

  @Test
  void authorApiIsPublic() {
    assertThat(server.browser().body("/en/apidocs/spec"))
        .has(mainText("Author API", "Spec.java"))
        .has(mainText("<T extends Payload> void invariant("));
  }
}
