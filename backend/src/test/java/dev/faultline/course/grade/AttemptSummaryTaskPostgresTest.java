package dev.faultline.course.grade;

import dev.faultline.storage.TestDatabase;
import org.junit.jupiter.api.Tag;

@Tag("integration")
class AttemptSummaryTaskPostgresTest extends AttemptSummaryTaskTest {

  @Override
  TestDatabase database() {
    return TestDatabase.POSTGRESQL;
  }
}
