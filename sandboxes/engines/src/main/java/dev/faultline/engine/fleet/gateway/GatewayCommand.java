package dev.faultline.engine.fleet.gateway;

import dev.faultline.api.Payload;
import dev.faultline.sim.kit.OperationCodec;
import java.util.List;

/// The operations of the gateway role.
sealed interface GatewayCommand extends Payload {

  OperationCodec<GatewayCommand> CODEC =
      OperationCodec.of(
          GatewayCommand.class,
          OperationCodec.of(GetPath.class, "get {path}[ {headers}]*"),
          OperationCodec.of(TenantGet.class, "as {tenant} get {path}"),
          OperationCodec.of(RemoveRoute.class, "remove-route {path}[ exact{isExact:flag}]"),
          OperationCodec.of(
              AddRoute.class,
              "route {path} {backend}[ exact{isExact:flag}][ internal{isInternal:flag}]"));

  /// A client's operation, and the message that it then sends to the gateway.
  ///
  /// @param headers each as `name=value`
  record GetPath(String path, List<String> headers) implements GatewayCommand {
    public GetPath {
      headers = List.copyOf(headers);
    }
  }

  /// A request without headers, for another tenant than the one that the client is named after.
  record TenantGet(String tenant, String path) implements GatewayCommand {}

  /// An operator removes the route with this path and kind of match, if there is one.
  record RemoveRoute(String path, boolean isExact) implements GatewayCommand {}

  /// An operator adds a route, or replaces the one with the same path and kind of match.
  record AddRoute(String path, String backend, boolean isExact, boolean isInternal)
      implements GatewayCommand {}
}
