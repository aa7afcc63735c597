package dev.faultline.infrastructure.storage;

import org.junit.jupiter.api.Tag;

@Tag("integration")
@Tag("every-slice")
class CompressOldTextsPostgresTest extends CompressOldTextsTest {

  @Override
  TestDatabase database() {
    return TestDatabase.POSTGRESQL;
  }
}
