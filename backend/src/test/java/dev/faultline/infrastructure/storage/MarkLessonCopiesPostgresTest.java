package dev.faultline.infrastructure.storage;

import org.junit.jupiter.api.Tag;

@Tag("integration")
@Tag("every-slice")
class MarkLessonCopiesPostgresTest extends MarkLessonCopiesTest {

  @Override
  TestDatabase database() {
    return TestDatabase.POSTGRESQL;
  }
}
