package dev.faultline.server;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.reactive.result.method.RequestMappingInfo;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;

/// Lists the routes of a server, each as its method and its pattern.
final class Routes {

  private Routes() {}

  static Set<String> of(TestServer server) {
    Set<String> routes = new TreeSet<>();
    server.context().getBeansOfType(RequestMappingHandlerMapping.class).values().stream()
        .flatMap(mapping -> mapping.getHandlerMethods().keySet().stream())
        .forEach(route -> routes.addAll(of(route)));
    return routes;
  }

  private static List<String> of(RequestMappingInfo route) {
    Set<RequestMethod> methods = route.getMethodsCondition().getMethods();
    return route.getPatternsCondition().getPatterns().stream()
        .flatMap(pattern ->
            methods.isEmpty()
                ? Stream.of("ANY " + pattern)
                : methods.stream().map(method -> method + " " + pattern))
        .toList();
  }
}
