package dev.faultline.server.account;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Signing in on a shared computer.
@Tag("slow")
class GuestWorkTest {
  private final TestServer server = SharedServers.scripted();
  private final TestTerm term = TestTerm.create(server);
  private final Browser browser = server.browser();

  @Test
  void formNamesTheGuestsWorkAndLeavesItUnticked() {
    term.submit(browser, TestTerm.COFFEE, TestTerm.RIGHT);

    assertThat(browser.body("/en/sign-in"))
        .has(mainText("A guest has worked on: Hello, fault."))
        .has(elements("[name=keep]"))
        .has(noElement("[checked]"));
  }

  @Test
  void guestsDraftDoesNotReplaceTheAccounts() {
    String draft = "/drafts/" + TestTerm.COFFEE;
    term.learner().saveDraft(TestTerm.COFFEE, "class Finished {}");
    server.clock().advanceMinutes(1);
    browser.get(draft);
    browser.saveDraft(TestTerm.COFFEE, "class Starter { }");

    term.signIn(browser);

    assertThat(browser.body(draft)).contains("class Finished");
    assertThat(browser.export().values()).anyMatch(it -> it.contains("class Starter"));
  }

  @Test
  void wholeAddressComesBackAfterTheSignIn() {
    String address = term.page() + "/gradebook?section=%E7%94%B2%20A&held=true";
    String[] credentials = {
      "email", "ann@example.org", "name", "Ann", "password", "correct horse battery"
    };
    browser.post("/en/sign-up", credentials);
    String form = String.valueOf(browser.get(address).getResponseHeaders().getLocation());
    String next = Html.field(browser.body(form), "next");

    String[] fields =
        Stream.concat(Stream.of(credentials), Stream.of("next", next)).toArray(String[]::new);

    assertThat(browser.post("/en/sign-in", fields).getResponseHeaders().getLocation())
        .hasToString(address);
  }
}
