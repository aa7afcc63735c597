package dev.faultline.engine.commit.at;

import static dev.faultline.engine.commit.shop.ShopTopology.STEPS;

import dev.faultline.api.Disk;
import dev.faultline.api.Payload;
import dev.faultline.engine.commit.api.AtRow;
import dev.faultline.engine.commit.api.Db;
import dev.faultline.engine.commit.api.Step;
import dev.faultline.engine.commit.shop.ShopBalances;
import dev.faultline.engine.commit.shop.ShopDatabase;
import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.value.PayloadValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The database of one service, across its restarts: three business rows, of which the ledger
/// tracks the first, and the strategy's own rows.
final class AtModeServiceDatabase {

  static final int COUNT = 3;
  static final String POINTS = "points";
  static final String COUPONS = "coupons";

  /// The order id of an outside write.
  static final int NO_ORDER = 0;

  private static final List<List<String>> KEYS =
      List.of(
          List.of("balance", POINTS, COUPONS),
          List.of("books", POINTS, COUPONS),
          List.of("till", POINTS, COUPONS));

  private final ShopDatabase database;
  private final List<String> keys;
  private final long[] durable;
  private final long[] current;
  private int order = NO_ORDER;
  private int tickets;

  /// There are as many coupons at the start as books.
  AtModeServiceDatabase(Step step, ShopBalances opening, ShopDatabase database) {
    this.database = database;
    keys = keys(step);
    durable = new long[] {opening.of(step), 0, opening.books()};
    current = durable.clone();
  }

  /// The keys of the business rows at the service of `step`.
  static List<String> keys(Step step) {
    return KEYS.get(STEPS.indexOf(step));
  }

  /// The database as the node sees it in one incarnation.
  Db on(Disk disk) {
    return new Session(database.on(disk), disk);
  }

  /// Attributes the following changes to the order `next`.
  void setOrder(int next) {
    order = next;
  }

  /// The order to which changes are attributed.
  int order() {
    return order;
  }

  /// Whether something is changed and not committed: then {@link #order()} has the local lock.
  boolean isLocked() {
    return database.isDirty();
  }

  /// The business rows as they are committed.
  long[] committed() {
    return durable.clone();
  }

  /// How many rows the strategy keeps for itself.
  int ownRowCount() {
    return database.rowCount();
  }

  /// A number that no earlier request of this service had, in any incarnation.
  int nextTicket() {
    return ++tickets;
  }

  /// Discards the uncommitted business rows, after a crash.
  void onCrash() {
    System.arraycopy(durable, 0, current, 0, COUNT);
  }

  /// Business rows exist from the start, so they are kept outside the database but share its
  /// transaction.
  private final class Session implements Db {

    private final Db own;
    private final Disk disk;

    Session(Db own, Disk disk) {
      this.own = own;
      this.disk = disk;
    }

    @Override
    public Optional<Payload> get(String key) {
      int row = keys.indexOf(ApiMisuseException.requireNonNull("get", key));
      return row < 0 ? own.get(key) : Optional.of(new AtRow(current[row]));
    }

    @Override
    public void put(String key, Payload value) {
      int row = keys.indexOf(ApiMisuseException.requireNonNull("put", key));
      if (row < 0) {
        own.put(key, value);
      } else if (value instanceof AtRow(long level)) {
        disk.put(key, value);
        current[row] = level;
        database.atCommit(() -> durable[row] = level);
      } else {
        throw noRow(key);
      }
    }

    @Override
    public void delete(String key) {
      if (keys.contains(ApiMisuseException.requireNonNull("delete", key))) {
        throw noRow(key);
      }
      own.delete(key);
    }

    @Override
    public List<String> keys(String prefix) {
      List<String> all = new ArrayList<>(own.keys(prefix));
      keys.stream().filter(key -> key.startsWith(prefix)).forEach(all::add);
      Collections.sort(all);
      return PayloadValues.copy(all);
    }

    @Override
    public void commit() {
      own.commit();
    }

    @Override
    public void rollBack() {
      for (int row = 0; row < COUNT; row++) {
        if (current[row] != durable[row]) {
          disk.put(keys.get(row), new AtRow(durable[row]));
          current[row] = durable[row];
        }
      }
      own.rollBack();
    }

    private static ApiMisuseException noRow(String key) {
      return new ApiMisuseException(
          "at.no-row", key + " is a business row and must remain an AtRow", key);
    }
  }
}
