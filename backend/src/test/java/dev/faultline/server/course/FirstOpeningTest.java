package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.WithServer;
import org.junit.jupiter.api.Test;

/// What a learner sees before the term starts.
class FirstOpeningTest extends WithServer {

  @Test
  void pageSaysWhenTheFirstAssignmentOpens() {
    TestTerm term = TestTerm.create(server);
    term.save(
        "/assignments/" + term.course().assignment().id(),
        "title",
        "Week 1",
        "item",
        "EXERCISE:paxos/acceptor",
        "opens",
        "2090-02-06T09:00",
        "due",
        "2090-02-10T17:00");

    assertThat(term.learner().body(term.page()))
        .has(mainText("The first assignment opens on 2090-02-06 09:00"))
        .has(noText("no assignments yet"));
  }
}
