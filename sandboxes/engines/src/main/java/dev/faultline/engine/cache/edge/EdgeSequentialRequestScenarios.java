package dev.faultline.engine.cache.edge;

import dev.faultline.sim.Plan;
import java.util.ArrayList;
import java.util.List;

/// Scenarios in which no request for a URL arrives while it could wait for another request's fetch.
final class EdgeSequentialRequestScenarios {

  private static final List<Integer> ERRORS = List.of(500, 502, 503, 504);

  private EdgeSequentialRequestScenarios() {}

  /// Three URLs that are nearly alike, second by second.
  static Plan maxAge(EdgePlanBuilder script) {
    List<String> urls =
        script.any(CacheHeaderGenerator.URLS).subList(0, 1 + script.random.index(3));
    for (String url : urls) {
      script.origin("page " + url + " 200 | Cache-Control: max-age=" + script.random.between(2, 3));
    }
    for (int second = 0; second < 4; second++) {
      urls.forEach(url -> script.visit("GET " + url));
      script.step(1);
    }
    return script.plan();
  }

  /// One URL through a few of its lifetimes, while content and headers change.
  static Plan headers(EdgePlanBuilder script, HttpCachingFeature topic, HttpCachingFeature focus) {
    CacheHeaderGenerator site = new CacheHeaderGenerator(script.random, "/a", topic, focus);
    script.origin(site.page());
    if (topic.includes(HttpCachingFeature.TAGS) && script.random.index(3) == 0) {
      script.origin("terse");
    }
    script.slow(script.random.index(4) == 0 ? script.any(List.of(950, 2_000)) : 0);
    int visits = focus == HttpCachingFeature.VARY ? 3 : 1;
    for (int i = (int) script.random.between(4, 8) - visits; i >= 0; i--) {
      for (int j = script.random.index(2); j < visits + 1; j++) {
        script.visit(site.get());
      }
      if (script.random.index(focus == HttpCachingFeature.TAGS ? 3 : 6) == 0) {
        script.origin(script.random.index(3) == 0 ? "edit /a" : site.page());
      }
      script.step(site.unitSeconds);
    }
    return script.plan();
  }

  /// A copy grows stale, and the origin fails or is silent for a while.
  static Plan outage(EdgePlanBuilder script) {
    CacheHeaderGenerator site =
        new CacheHeaderGenerator(
            script.random, "/a", HttpCachingFeature.STALE, HttpCachingFeature.STALE);
    String get = site.get();
    script.origin(site.page()).visit(get).step(site.unitSeconds);
    if (script.random.index(4) == 0) {
      script.slow(10_500);
    } else {
      script.origin("down " + script.any(ERRORS));
    }
    for (int i = (int) script.random.between(3, 7); i > 0; i--) {
      script.visit(script.random.index(4) == 0 ? site.get() : get).step(site.unitSeconds);
    }
    return script.origin("up").slow(0).visit(get).visit(get).plan();
  }

  /// Variants and a neighbour are kept; then there is a purge, or a user changes the page.
  static Plan purge(EdgePlanBuilder script) {
    List<String> urls = script.any(CacheHeaderGenerator.URLS);
    String url = urls.get(script.random.index(2) * 2);
    List<String> gets = new ArrayList<>(List.of("GET " + url + " en", "GET " + urls.get(1)));
    script.origin(lasting(script, url));
    if (script.random.nextBoolean()) {
      gets.add("GET " + url + " zh");
    }
    gets.forEach(script::visit);
    for (int i = script.random.index(2); i < 2; i++) {
      change(script, url).settle();
      gets.forEach(script::visit);
    }
    return script.visit(gets.getFirst()).plan();
  }

  /// A fetch is under way while the page changes, or a change while the page is fetched.
  static Plan race(EdgePlanBuilder script) {
    String get = "GET /a en";
    script.origin(lasting(script, "/a"));
    if (script.random.nextBoolean()) {
      script.visit(get).step(script.any(List.of(1, 40)));
    }
    if (script.random.index(4) == 0) {
      script.slow(300).ask(method(script) + " /a").pause(20);
      return script.slow(script.any(List.of(0, 400))).visit(get).pause(400).visit(get).plan();
    }
    for (int i = script.random.index(3) / 2; i >= 0; i--) {
      change(script.slow(300).ask(get).pause(20).slow(0), "/a").settle();
    }
    if (script.random.nextBoolean()) {
      script.slow(script.any(List.of(0, 400))).ask(get);
    }
    return script.pause(1_500).visit(get).visit(get).plan();
  }

  /// The origin purges `url`, or a user changes it.
  static EdgePlanBuilder change(EdgePlanBuilder script, String url) {
    return script.random.nextBoolean()
        ? script.origin("purge " + url)
        : script.ask(method(script) + " " + url);
  }

  static String method(EdgePlanBuilder script) {
    return script.any(List.of("POST", "POST", "PUT", "PATCH", "DELETE"));
  }

  private static String lasting(EdgePlanBuilder script, String url) {
    String more = script.any(List.of("", " | ETag: ", " | Vary: Accept-Language"));
    return "page " + url + " 200 | Cache-Control: max-age=30" + more;
  }
}
