package dev.faultline.teaching.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.storage.TestDatabase;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// The upgrade to exact timers and independent extensions moves nobody's time.
@Tag("integration")
@Tag("every-slice")
class TimerMigrationTest {

  private static final UUID ID = new UUID(0, 1);
  private static final UUID EXTENDED = new UUID(0, 2);
  private static final String ROWS =
      """
      insert into course values (:id, 'Systems', 'UTC', 'code', now())
      insert into course_member values (:id, :id, null, 'LEARNER', 'a@b', 'Ann', '', '', '', '', 'ACTIVE')
      insert into course_member values (:extended, :id, null, 'LEARNER', 'b@b', 'Bob', '', '', '', '', 'ACTIVE')
      insert into assignment values (:id, :id, 'Exam', now(), '2027-03-01 12:00:59.999999+00', 0, 0, 1, false, 'UTC', true, 3, 50, false, false)
      insert into assignment_item values (:id, 0, 'QUIZ', 'a/b', 7)
      insert into assignment_timer values (:id, :id, '2027-03-01 15:30:17.5+05:30', 20), (:id, :extended, null, 0)
      insert into assignment_extension values (:id, :id, '2027-03-01 12:00:59.999999+00'), (:id, :extended, '2027-03-02 12:00:59.999999+00')
      """;

  @ParameterizedTest
  @EnumSource
  void runningTimerEndsWhenItDidBefore(TestDatabase database) {
    DataSource source = database.migratedTo("26");
    JdbcClient jdbc = JdbcClient.create(source);
    ROWS.lines().forEach(row -> jdbc.sql(row).param("id", ID).param("extended", EXTENDED).update());

    TestDatabase.migrate(source);

    CourseSchedule schedule =
        new AssignmentTable(
                jdbc,
                TransactionOperations.withoutTransaction(),
                new IndividualRulesTable(
                    jdbc,
                    new TeamTable(jdbc),
                    TransactionOperations.withoutTransaction(),
                    new SectionTable(jdbc),
                    new AdmissionTable(jdbc)),
                new SectionTable(jdbc),
                new ManualItemTable(jdbc))
            .schedule(MemberScope.allOf(ID));
    Assignment exam = schedule.assignments().getFirst();
    assertThat(exam.points()).hasToString("7");
    assertThat(schedule.of(member(ID), exam).closesAt()).isEqualTo("2027-03-01T11:10:59.999999Z");
    assertThat(schedule.extension(member(ID), exam))
        .isEqualTo(new Extension(Optional.empty(), 20, 0));
    assertThat(schedule.of(member(EXTENDED), exam).awaitsStart()).isTrue();
    assertThat(schedule.of(member(EXTENDED), exam).closesAt())
        .isEqualTo("2027-03-02T12:00:59.999999Z");
  }

  private static CourseMember member(UUID id) {
    return new CourseMember(
        id,
        ID,
        Optional.empty(),
        CourseMember.CourseRole.LEARNER,
        "",
        "",
        CourseMember.RosterIds.NONE,
        CourseMember.MemberStatus.ACTIVE);
  }
}
