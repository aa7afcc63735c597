package dev.faultline.teaching.lti;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.storage.TestDatabase;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.simple.JdbcClient;

@Tag("integration")
@Tag("every-slice")
class LtiMigrationTest {
  private static final UUID ID = new UUID(0, 1);
  private static final UUID PENDING = new UUID(0, 2);
  private static final String ROWS =
      """
      insert into course values (:id, 'Systems', 'UTC', 'code', now())
      insert into course_member values (:id, :id, null, 'LEARNER', 'a@b', 'Ann', '', '', '', '')
      insert into course_member values (:pending, :id, null, 'LEARNER', 'b@b', 'Bob', '', '', '', '')
      insert into assignment values (:id, :id, 'Week 1', now(), now(), 0, 0, 1, false)
      insert into lti_platform values (:id, '', '', '', '', '', '', '')
      insert into lti_context values (:id, '', '', '', :id, 'https://a.example/api/lti/courses/1/names_and_roles')
      insert into lti_line_item values (:id, :id, 'url', :id)
      insert into lti_score values (:id, :id, 80, false, now(), 0, ''), (:id, :pending, 50, true, now(), 0, '')
      """;

  @ParameterizedTest
  @EnumSource
  void migratedScoresSurviveAssignmentDeletion(TestDatabase database) {
    DataSource source = database.migratedTo("18");
    JdbcClient jdbc = JdbcClient.create(source);
    ROWS.lines().forEach(row -> jdbc.sql(row).param("id", ID).param("pending", PENDING).update());

    TestDatabase.migrate(source);

    assertThat(
            jdbc.sql("select is_canvas and sends_zeros is null from lti_context")
                .query(Boolean.class)
                .single())
        .isTrue();
    LtiScoreTable scores = new LtiScoreTable(jdbc);
    assertThat(scores.lineItems(ID))
        .containsExactly(new LtiScoreTable.LtiLineItem(ID, ID, "url", ID));
    jdbc.sql("delete from assignment").update();
    assertThat(scores.scores(ID).values())
        .map(LtiScore::grade)
        .containsExactlyInAnyOrder(
            new LtiGrade(ID, LtiGrade.LtiGradeKind.GRADED, 80),
            new LtiGrade(ID, LtiGrade.LtiGradeKind.BLANK, 0));
    jdbc.sql("delete from course").update();
    assertThat(scores.scores(ID)).isEmpty();
  }
}
