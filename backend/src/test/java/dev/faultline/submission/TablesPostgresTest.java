package dev.faultline.submission;

import dev.faultline.storage.TestDatabase;
import org.junit.jupiter.api.Tag;

@Tag("integration")
class TablesPostgresTest extends TablesTest {

  @Override
  TestDatabase database() {
    return TestDatabase.POSTGRESQL;
  }
}
