package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestTerm;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// A visitor's own service and spec, with the real grader.
@Tag("integration")
class OwnServicePagesTest {

  private static final String SHOP =
      """
      #file MyShop.java
      import org.springframework.jdbc.core.JdbcTemplate;

      @org.springframework.stereotype.Service
      class MyShop implements api.Shop {
        private final JdbcTemplate jdbc;

        MyShop(JdbcTemplate jdbc) { this.jdbc = jdbc; }

        public void like() {
          int n = jdbc.queryForObject("SELECT n FROM likes", Integer.class);
          jdbc.update("UPDATE likes SET n = " + (n + 1));
        }
      }
      #file api/Shop.java
      package api;
      public interface Shop { void like(); }
      #file Spec.java
      import dev.faultline.engine.spring.spec.*;

      public class Spec implements ServiceSpecification {
        public void define(ServiceBuilder exercise) {
          exercise.service(api.Shop.class);
          exercise.tables("CREATE TABLE likes (n INT); INSERT INTO likes VALUES (0)");
          exercise.scenario("two").requests("like()", "like()").races();
          exercise.atEnd("counted", "SELECT n FROM likes WHERE n <> 2", "<b>Only</b> {n}.");
        }
      }
      """;

  private final Browser author = SharedServers.real().browser();
  private final String id = UUID.randomUUID().toString();

  @Test
  void lostUpdateFailsAndItsSharedRunOutlivesTheFix() {
    Browser reader = SharedServers.real().browser();
    String address = check(author, SHOP.replace("\n", "\r\n"));
    assertThat(author.body(address))
        .has(elementWithText(".step-table tfoot", "<b>Only</b> 1."))
        .has(elements("[data-file=MyShop.java][data-line=11]"));
    assertThat(reader.get(address).getStatus().value()).isEqualTo(404);

    author.post(address + "/shared");
    String fixed = check(author, SHOP.replace("\" + (n + 1)", "n + 1\""));

    assertThat(author.body(fixed)).has(mainText("No rule was broken in 2,000 runs", "counted"));
    assertThat(reader.get(fixed).getStatus().value()).isEqualTo(404);
    assertThat(reader.body(address.replace("/en/", "/zh/")))
        .has(mainText("<b>Only</b> 1."))
        .has(noElement("[formaction$=deletion]"));
    assertThat(author.export()).containsKey("services/" + id + "/api/Shop.java");
  }

  @Test
  void longServiceOpensWhole() {
    String source = SHOP + "// A comment.\n".repeat(10_000);

    assertThat(Html.first(author.body(check(author, source)), "textarea.source").wholeText())
        .endsWith(source);
  }

  @Test
  void onlyItsAuthorChangesSharesOrDeletesAService() {
    String broken = SHOP.replace("n + 1", "zzz");
    String address = check(author, broken);
    assertThat(check(author, broken)).isEqualTo(address);
    Browser other = SharedServers.real().browser();

    assertThat(check(other, broken.replace("zzz", "yyy"))).isNotEqualTo(address);
    other.post(address + "/shared");
    other.post(address + "/deletion");

    assertThat(other.get(address).getStatus().value()).isEqualTo(404);
    assertThat(author.body(address))
        .has(elements(".compile [data-file=MyShop.java][data-line=11]"))
        .has(mainText("zzz"));
    author.post(address + "/deletion");
    assertThat(author.get(address).getStatus().value()).isEqualTo(404);
  }

  @Test
  void checkThatFinishesAfterADeletionStoresNothing() throws Exception {
    ScriptedGrader grader = ScriptedGrader.blocking();
    Browser visitor = TestTerm.create(SharedServers.scripted(grader)).learner();
    FutureTask<EntityExchangeResult<String>> check =
        new FutureTask<>(() -> visitor.post("/en/check", "id", id, "source", SHOP));
    Thread.startVirtualThread(check);
    grader.awaitStarted();

    visitor.post("/en/check/" + id + "/deletion");
    grader.releaseAll();

    assertThat(check.get().getResponseBody()).has(mainText("No rule was broken", "UPDATE likes"));
    assertThat(visitor.body("/en/check")).has(noElement(".own-result details"));
  }

  @Test
  void mistakeInTheSpecHasItsLine() {
    assertThat(author.body(check(author, SHOP.replace("FROM likes WHERE", "FROM liks WHERE"))))
        .has(elements(".compile [data-file=Spec.java][data-line=8]"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'#file MyShop.java' | ''                  | does not begin with the name of a file",
        "file Spec.java      | file Specs.java     | There is no file Spec.java",
        "file api/Shop.java  | file Shop.java      | There is no file api/Shop.java",
        "file MyShop.java    | file ../MyShop.java | “../MyShop.java” is invalid",
        "implements api.Shop | ''                  | No class implements Shop",
        "exercise.service    | // exercise.service | does not name the service’s interface"
      })
  void misplacedFileIsRefusedAndTheTextIsKept(String old, String replacement, String message) {
    EntityExchangeResult<String> page =
        author.post("/en/check", "id", id, "source", SHOP.replace(old, replacement));

    assertThat(page.getStatus().value()).isEqualTo(400);
    assertThat(page.getResponseBody()).has(mainText(message, "UPDATE likes"));
  }

  @Test
  void exerciseIsAStartWithItsSpecAndWithoutItsSolution() {
    String source = Html.first(author.body("/zh/check?from=rpc/pay-once"), "textarea").text();

    assertThat(source)
        .contains("#file MyCheckout.java", "#file api/Gateway.java", "#file Spec.java", "支付平台")
        .doesNotContain("@Scheduled");
    assertThat(author.get("/en/check?from=paxos/acceptor").getStatus().value()).isEqualTo(404);
  }

  private String check(Browser browser, String source) {
    EntityExchangeResult<String> response = browser.post("/en/check", "id", id, "source", source);
    assertThat(response.getStatus().value()).isEqualTo(303);
    return Objects.requireNonNull(response.getResponseHeaders().getLocation()).getPath();
  }
}
