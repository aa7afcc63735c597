package dev.faultline.engine.spring.problem;

import dev.faultline.engine.spring.api.Prices;
import dev.faultline.engine.spring.database.Database;
import dev.faultline.engine.spring.run.Run;
import dev.faultline.engine.spring.run.Task;
import dev.faultline.engine.spring.script.Disturbance;
import dev.faultline.engine.spring.script.Request;
import dev.faultline.engine.spring.script.ScriptBuilder;
import dev.faultline.sim.Property;
import dev.faultline.sim.Role;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.kit.OperationCodec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The role `prices`: a price changes while customers read it, and then all is quiet.
public final class PricesProblem implements Problem {

  private static final Property FRESH = new Property("fresh", Property.Kind.SAFETY);
  private static final Property SAVED = new Property("saved", Property.Kind.SAFETY);
  private static final Property SPARES = new Property("spares", Property.Kind.QUALITY);

  private static final int ITEMS = 3;
  private static final long SECOND_MICROS = 1_000_000;

  /// How long an old price may be shown after a change or a disturbance.
  private static final long GRACE_MICROS = 10 * SECOND_MICROS;

  /// After the grace, the database may be asked for a price once in this time.
  private static final long CACHED_MICROS = 30 * SECOND_MICROS;

  private static final int QUIET_READS = 3;
  private static final Pattern READS_PRICES = Pattern.compile("(?i)\\bprices\\b");

  private static final List<Disturbance.Kind> FAULTS =
      List.of(
          Disturbance.Kind.FAIL,
          Disturbance.Kind.LOSE_REPLY,
          Disturbance.Kind.LATE,
          Disturbance.Kind.CRASH);

  private sealed interface Action {}

  private record Read(long item) implements Action {}

  private record Change(long item, long cents) implements Action {}

  private static final OperationCodec<Action> CODEC = OperationCodec.of(Action.class);

  @Override
  public Role role() {
    return new Role(
        "prices",
        Prices.class,
        List.of("overlap", "slow-reader", "lost-calls"),
        List.of(FRESH, SAVED, SPARES, ANSWERS));
  }

  @Override
  public List<String> schema() {
    return List.of(
        "CREATE TABLE prices (item_id BIGINT PRIMARY KEY, cents BIGINT NOT NULL)",
        "INSERT INTO prices (item_id, cents) VALUES (1, 1000), (2, 1000), (3, 1000)");
  }

  @Override
  public void draw(String family, ScriptBuilder script) {
    SeededRandom random = script.random();
    long item = random.between(1, ITEMS);
    int count = 2 + random.index(3);
    // Most stale prices need a read before the change.
    int firstChange = random.oneIn(4) ? 0 : 1 + random.index(count - 1);
    for (int i = 0; i < count; i++) {
      // Prices go both up and down, so that no price can serve as its own version.
      long cents = random.pick(List.of(500L, 1500L)) + 100L * i;
      boolean isChange = i == firstChange || (i > 0 && random.oneIn(3));
      script.request(CODEC.format(isChange ? new Change(item, cents) : new Read(item)));
    }
    if (family.equals("lost-calls") && random.oneIn(3)) {
      drawSecondWave(item, script);
    } else {
      drawDisturbances(family, script);
    }
    // The margin covers a restart and a retry.
    script.idle(script.disturbedMillis() + GRACE_MICROS / 1000 + 5_000);
    for (int i = 0; i < QUIET_READS; i++) {
      script.request(CODEC.format(new Read(item)));
      script.idle(GRACE_MICROS / 1000);
    }
  }

  private static void drawDisturbances(String family, ScriptBuilder script) {
    SeededRandom random = script.random();
    script.overtake(family.equals("overlap") ? 3 + random.index(3) : random.index(3));
    if (family.equals("slow-reader") || (family.equals("lost-calls") && random.oneIn(3))) {
      script.fault(List.of(Disturbance.Kind.DELAY));
    }
    for (int left = family.equals("lost-calls") ? 1 + random.index(3) : 0; left > 0; left--) {
      script.fault(FAULTS);
    }
  }

  /// Two more requests, which meet the jobs that the first ones have given work.
  private static void drawSecondWave(long item, ScriptBuilder script) {
    SeededRandom random = script.random();
    script.idle(random.between(1_500, 6_000));
    for (long cents : List.of(2000L, 300L)) {
      script.request(CODEC.format(random.oneIn(3) ? new Change(item, cents) : new Read(item)));
    }
    script.stallUntilLast(2 + random.index(4));
  }

  @Override
  public Referee referee(Run run, Database database) {
    return new PricesReferee(run, database);
  }

  @Override
  public List<Class<?>> example() {
    return List.of(ExamplePrices.class);
  }

  @Override
  public String exampleSchema() {
    return "CREATE TABLE evictions (id BIGINT AUTO_INCREMENT PRIMARY KEY, item_id BIGINT NOT NULL)";
  }

  private static final class PricesReferee extends Referee {

    /// The committed price of each item.
    private Map<Long, Long> current;

    /// When each price that was committed earlier was replaced.
    private final Map<Change, Long> replacedMicros = new LinkedHashMap<>();

    private long changedMicros;
    private long loadedMicros = -CACHED_MICROS;
    private @Nullable Task loader;

    PricesReferee(Run run, Database database) {
      super(run, database);
      current = committed();
    }

    private Map<Long, Long> committed() {
      Map<Long, Long> prices = new TreeMap<>();
      database
          .query("SELECT item_id, cents FROM prices ORDER BY item_id LIMIT " + ITEMS)
          .forEach(row -> prices.put(row.getFirst(), row.getLast()));
      return prices;
    }

    @Override
    public Sentence describe(Request request) {
      return switch (CODEC.parse(request.action())) {
        case Read(long item) -> Sentence.of("prices.reads", item);
        case Change(long item, long cents) -> Sentence.of("prices.changes", item, cents);
      };
    }

    @Override
    public boolean isRetried(Request request) {
      return CODEC.parse(request.action()) instanceof Read;
    }

    @Override
    public String call(Object service, Request request) throws Exception {
      return switch (CODEC.parse(request.action())) {
        case Read(long item) -> String.valueOf(((Prices) service).price(item));
        case Change(long item, long cents) -> {
          ((Prices) service).change(item, cents);
          yield "OK";
        }
      };
    }

    @Override
    public void onCommit(Task task) {
      Map<Long, Long> before = current;
      current = committed();
      before.forEach((item, cents) -> {
        if (!cents.equals(current.get(item))) {
          changedMicros = run.scheduler().nowMicros();
          replacedMicros.put(new Change(item, cents), changedMicros);
        }
      });
    }

    @Override
    public void onAnswer(Request request, long sentMicros, String answer) {
      switch (CODEC.parse(request.action())) {
        case Read(long item) -> checkRead(new Change(item, Long.parseLong(answer)), sentMicros);
        case Change change -> {
          if (!isCurrent(change) && !replacedMicros.containsKey(change)) {
            violate(SAVED, "broken.saved", change.item(), change.cents());
          }
        }
      }
    }

    private void checkRead(Change shown, long sentMicros) {
      if (isCurrent(shown)) {
        return;
      }
      Long replaced = replacedMicros.get(shown);
      if (replaced == null) {
        violate(FRESH, "broken.never", shown.item(), shown.cents());
      } else if (sentMicros >= Math.max(replaced, run.calmMicros()) + GRACE_MICROS) {
        violate(
            FRESH,
            "broken.stale",
            shown.item(),
            shown.cents(),
            current.getOrDefault(shown.item(), 0L),
            (sentMicros - replaced) / SECOND_MICROS);
      }
    }

    private boolean isCurrent(Change price) {
      return Objects.equals(current.get(price.item()), price.cents());
    }

    @Override
    public void onRowsRead(Task task, String sql) {
      long nowMicros = run.scheduler().nowMicros();
      boolean isQuiet = nowMicros >= Math.max(changedMicros, run.calmMicros()) + GRACE_MICROS;
      // A job may poll its own tables. A request loads once, however many queries that takes.
      boolean isLoad =
          task.caller().isRequest() ? !task.equals(loader) : READS_PRICES.matcher(sql).find();
      if (isQuiet && isLoad && !run.hasFailedCall()) {
        if (nowMicros - loadedMicros < CACHED_MICROS) {
          violate(SPARES, "broken.spares", (nowMicros - loadedMicros) / SECOND_MICROS);
        }
        loadedMicros = nowMicros;
        loader = task;
      }
    }
  }
}
