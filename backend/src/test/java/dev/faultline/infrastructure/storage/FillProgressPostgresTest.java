package dev.faultline.infrastructure.storage;

import org.junit.jupiter.api.Tag;

@Tag("integration")
@Tag("every-slice")
class FillProgressPostgresTest extends FillProgressTest {

  @Override
  TestDatabase database() {
    return TestDatabase.POSTGRESQL;
  }
}
