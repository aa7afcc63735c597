package dev.faultline.engine.traffic.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Named;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each technique helps on one day, and does harm on another. A row has the change, the metric, and
/// the scenario before the change.
@Tag("integration")
class ShopTradeOffTest {

  private static final int DAYS = 2;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retries=immediate     | pages          | ; errors servers 20 0
          page-limit=20         | checkouts      | reviews-timeout=1s; hang reviews 5
          sign-in-limit=3       | pages          | ; bots 400 5
          balancing=least-busy  | page-time      | ; slow server 20 5
          servers=6             | pages          | servers=1; hang reviews 5
          pools=separate        | checkouts      | reviews-timeout=1s; hang reviews 5
          zones=2               | pages          | replication=async failover=1s; down zone 5
          sessions=shared       | hijacked       | ; theft 5
          token-life=2s         | hijacked       | ; theft 5
          cache-ttl=60s         | pages          | cache-ttl=1s; slow database 5 5
          single-flight=on      | pages          | cache-ttl=3s page-rate=200; slow database 10 5-7
          serve-stale=on        | pages          | ; down database 10-20
          invalidate=on         | old-prices     | cache-ttl=60s; reprice 5
          reviews-timeout=30ms  | pages          | reviews-timeout=1s; hang reviews 5
          reviews-breaker=on    | pages          | reviews-timeout=1s; hang reviews 5
          payment-timeout=500ms | pages          | payment-timeout=5s; hang payment 5
          payment-retries=1     | checkouts      | ; errors payment 20 0
          idempotency=on        | double-charges | payment-timeout=500ms payment-retries=1; slow payment 6 0
          refunds=on            | stray-charges  | payment-timeout=500ms; slow payment 6 0
          payment-breaker=on    | pages          | payment-timeout=5s; hang payment 5
          stock-mode=saga       | oversold       | copies=150 checkout-rate=30; slow payment 6 0
          stock-mode=tcc        | unsold         | copies=150 checkout-rate=30 stock-mode=saga; slow payment 10 0; down server 6
          shipping=outbox       | unshipped      | ; down queue 5-7
          deduplication=on      | shipped-twice  | shipping=outbox; down queue 5-7; slow warehouse 20 10-13
          dead-letters=3        | unshipped      | ; poison 5
          queue-zones=2         | unshipped      | zones=2 replication=async failover=1s; down zone 5
          failover=1s           | checkouts      | replication=async; down database 5
          replication=sync      | lost-orders    | replication=async failover=1s; partition 5-15
          replication=quorum    | checkouts      | replication=sync; down replica 5
          """)
  void techniqueHelps(String change, String metric, String scenario) {
    assertThat(gain(change, metric, scenario)).isGreaterThan(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retries=immediate     | pages          | page-rate=200; slow database 10 5-7
          page-limit=5          | pages          | ; rush 2 5
          sign-in-limit=1       | sign-ins       | ;
          balancing=least-busy  | pages          | ; errors server 100 5
          servers=6             | checkouts      | servers=1 cache-ttl=none database-size=2
          pools=separate        | pages          | ; hang reviews 5
          zones=2               | page-time      | cache-ttl=60s
          sessions=shared       | checkouts      | ; down cache 5-10
          sessions=sticky       | checkouts      | ; down server 5
          token-life=2s         | checkouts      | ; errors database 30 5
          cache-ttl=60s         | old-prices     | cache-ttl=1s; reprice 5
          single-flight=on      | pages          | cache-ttl=1s page-rate=30 servers=6 database-size=16; slow database 15 0
          serve-stale=on        | old-prices     | cache-ttl=3s; reprice 5
          invalidate=on         | pages          | cache-ttl=60s database-size=2 page-rate=200; reprice 5
          reviews-timeout=30ms  | full-pages     | ;
          reviews-breaker=on    | full-pages     | ; errors reviews 50 5
          payment-timeout=200ms | checkouts      | ;
          payment-retries=1     | double-charges | payment-timeout=500ms; slow payment 6 0
          idempotency=on        | checkouts      | ; errors database 20 0
          refunds=on            | checkout-time  | checkout-rate=60 servers=6 payment-timeout=1s; slow payment 8 0
          payment-breaker=on    | checkouts      | ; slow payment 6 0
          stock-mode=lock       | checkouts      | copies=500; slow payment 3 0
          stock-mode=tcc        | checkouts      | copies=500 stock-mode=saga hold=500ms; slow payment 6 0
          shipping=outbox       | unshipped      | ; down database 5-12
          deduplication=on      | unshipped      | checkout-rate=30; slow warehouse 2 0
          dead-letters=1        | unshipped      | ; errors warehouse 20 0
          failover=500ms        | checkouts      | replication=async; hang database 5-6
          replication=sync      | checkouts      | replication=async; down replica 5
          replication=quorum    | checkout-time  | replication=async
          """)
  void techniqueHarms(String change, String metric, String scenario) {
    assertThat(gain(change, metric, scenario)).isLessThan(-1);
  }

  /// How much better the metric is with `change`, in its own unit.
  private static double gain(String change, String metricId, String scenario) {
    ShopMetric metric = Named.find(List.of(ShopMetric.values()), metricId, "no metric");
    ShopScenario before = ShopScenarios.parse(scenario.equals(";") ? "" : scenario);
    double increase = mean(ShopScenarios.with(before, change), metric) - mean(before, metric);
    return metric.unit() == ShopMetric.Unit.PERCENT ? increase : -increase;
  }

  private static double mean(ShopScenario scenario, ShopMetric metric) {
    return IntStream.rangeClosed(1, DAYS)
        .mapToDouble(day -> ShopRun.of(ShopScenarios.onDay(scenario, day)).measure(metric))
        .average()
        .orElseThrow();
  }
}
