package dev.faultline.learning.casestudy;

import dev.faultline.content.model.CaseStudy;
import dev.faultline.infrastructure.visitor.ComputeLimiter;
import dev.faultline.infrastructure.visitor.Party;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/// Grades the stored designs of a course's own cases again, after their rules have changed.
@Service
public final class DesignRegrader {
  private final JdbcClient jdbc;
  private final CaseSimulationService simulations;
  private final ComputeLimiter limiter;

  /// A design that has another result than the stored one.
  public record NewResult(String caseId, String design, boolean isPassed) {}

  DesignRegrader(JdbcClient jdbc, CaseSimulationService simulations, ComputeLimiter limiter) {
    this.jdbc = jdbc;
    this.simulations = simulations;
    this.limiter = limiter;
  }

  /// The designs for the case `id` that `rules` judge differently. A design that they no longer
  /// offer keeps its result.
  public List<NewResult> outdated(UUID course, String id, CaseStudy.Rules rules) {
    List<NewResult> stored =
        jdbc.sql(
                """
                select t.exercise as case_id, t.design, t.is_passed from course_member m join case_attempt t on t.visitor = m.visitor
                where m.course = :course and t.exercise = :id and t.is_passed is not null
                union select r.item, r.answer, r.score = 100
                from course_member m join recorded_attempt r on r.member = m.id
                where m.course = :course and r.kind = 'CASE' and r.item = :id and r.is_assessed and r.score is not null
                """)
            .param("course", course)
            .param("id", id)
            .query(NewResult.class)
            .list();
    return stored.stream()
        .filter(it ->
            CaseLink.stored(rules, it.design())
                .map(design ->
                    limiter.run(
                        ComputeLimiter.Pool.GRADING,
                        Party.of(course),
                        () -> simulations.grade(rules, design)))
                .filter(verdict -> verdict.isPassed() != it.isPassed())
                .isPresent())
        .map(it -> new NewResult(id, it.design(), !it.isPassed()))
        .toList();
  }

  /// Stores `result` for everybody who has submitted its design. Call it in a transaction.
  public void store(NewResult result) {
    jdbc.sql(
            "update recorded_attempt set score = ? where kind = 'CASE' and item = ? and answer = ? and is_assessed")
        .params(result.isPassed() ? 100 : 0, result.caseId(), result.design())
        .update();
    jdbc.sql(
            "update case_attempt set is_passed = :isPassed where exercise = :caseId and design = :design")
        .paramSource(result)
        .update();
  }
}
