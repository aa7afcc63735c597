package dev.faultline.exercise.draft;

import dev.faultline.storage.TestDatabase;
import org.junit.jupiter.api.Tag;

@Tag("integration")
class DraftServicePostgresTest extends DraftServiceTest {

  @Override
  TestDatabase database() {
    return TestDatabase.POSTGRESQL;
  }
}
