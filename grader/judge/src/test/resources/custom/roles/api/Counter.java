package api;

import dev.faultline.api.Payload;
import dev.faultline.custom.api.*;

/// A counter on one server, and its clients.
public interface Counter extends RoleFactory {
  record Add(int amount) implements Payload {}

  record Total(int value) implements Payload {}

  Node client();

  Node server();

  @Override
  default Node forKind(String kind) {
    return kind.equals("client") ? client() : server();
  }
}
