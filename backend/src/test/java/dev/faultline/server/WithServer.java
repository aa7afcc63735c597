package dev.faultline.server;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/// Tests on the shared scripted server, which is reset for each class. Every submission passes.
@Tag("slow")
abstract class WithServer {

  static TestServer server;

  @BeforeAll
  static void resetServer() {
    server = SharedServers.scripted();
  }
}
