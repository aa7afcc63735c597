import api.Cluster;
import api.Cluster.*;
import api.Database.*;
import api.Transaction;
import api.Transaction.*;
import dev.faultline.api.Payload;
import dev.faultline.runtime.api.*;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/// The Redis commands of the database. An operation returns the value before it, from which these
/// methods compute the reply that Redis gives.
public class Commands implements CommandMapping {
  @Override
  public void define(CommandTable table) {
    table.add("GET", 1, 1, words -> get(words.get(0)));
    table.add("SET", 2, Integer.MAX_VALUE, Commands::set);
    table.add("APPEND", 2, 2, words -> append(new Append(words.get(0), words.get(1))));
    table.add("INCR", 1, 1, words -> increment(words.get(0), "1"));
    table.add("INCRBY", 2, 2, words -> increment(words.get(0), words.get(1)));
    table.add("DEL", 1, Integer.MAX_VALUE, keys -> forKeys(keys, Delete::new, Commands::count));
    addAtomic(table, "EXISTS", keys -> forKeys(keys, Get::new, Commands::count));
    addAtomic(table, "MGET", keys -> forKeys(keys, Get::new, Commands::texts));
    addAtomic(table, "MSET", Commands::setAll);
    if (table.declares(Replace.class)) {
      List<String> servers = table.nodeNames("server");
      table.add(
          "REPLACE", 1, 1, words -> operate(new Replace(indexOf("server", words.get(0), servers))));
    }
    if (table.declares(Move.class)) {
      table.add(
          "MOVESHARD",
          2,
          2,
          words ->
              operate(
                  new Move(
                      number("shard", words.get(0), Cluster.SHARDS),
                      number("group", words.get(1), 2))));
      table.add(
          "KEYSHARD",
          1,
          1,
          words -> Command.replying(Reply.integer(Cluster.shardOf(words.get(0)))));
    }
    if (table.declares(Transaction.class)) {
      table.transactions(
          operations -> new Transaction(operations.stream().map(Commands::step).toList()),
          result -> ((Values) result).values());
    }
  }

  /// Adds a command that takes several keys only if they can form a transaction.
  private static void addAtomic(
      CommandTable table, String name, Function<List<String>, Command> parser) {
    boolean hasTransactions = table.declares(Transaction.class);
    table.add(
        name,
        1,
        Integer.MAX_VALUE,
        words -> {
          Command command = parser.apply(words);
          int keys = command.operations().size();
          if (keys > 1 && !hasTransactions) {
            throw new IllegalArgumentException(
                "%s of %s keys cannot be atomic before milestone 7: send one command for each key"
                    .formatted(name, keys));
          }
          return command;
        });
  }

  private static Command get(String key) {
    return Command.of(new Get(key), Value.class, Commands::text);
  }

  private static Command set(List<String> words) {
    if (words.size() > 2) {
      throw new IllegalArgumentException(
          "syntax error at '" + words.get(2) + "': use SET without options");
    }
    return Command.of(new Put(words.get(0), words.get(1)), Value.class, _ -> Reply.OK);
  }

  private static Command setAll(List<String> words) {
    if (words.size() % 2 != 0) {
      throw new IllegalArgumentException("wrong number of arguments for 'mset' command");
    }
    List<Payload> puts = new ArrayList<>();
    for (int i = 0; i < words.size(); i += 2) {
      puts.add(new Put(words.get(i), words.get(i + 1)));
    }
    return new Command(puts, _ -> Reply.OK);
  }

  private static Command append(Append append) {
    return Command.of(
        append,
        Value.class,
        before -> Reply.integer(append.applyTo(before).text().orElseThrow().length()));
  }

  /// A transaction of several increments is no substitute: it cannot roll back after an overflow.
  private static Command increment(String key, String amount) {
    if (!amount.equals("1")) {
      throw new IllegalArgumentException(
          "INCRBY cannot add '" + amount + "' atomically: this database only adds 1, so use INCR");
    }
    return Command.of(new Increment(key), Value.class, Commands::incremented);
  }

  private static Reply incremented(Value before) {
    Value after = before.incremented();
    if (!after.equals(before)) {
      return Reply.integer(Long.parseLong(after.text().orElseThrow()));
    }
    return before.equals(Value.of(Long.toString(Long.MAX_VALUE)))
        ? Reply.error("ERR increment or decrement would overflow")
        : Reply.error("ERR value is not an integer or out of range");
  }

  private static Command forKeys(
      List<String> keys, Function<String, Payload> operation, Function<List<Value>, Reply> reply) {
    return new Command(
        keys.stream().map(operation).toList(),
        before -> reply.apply(before.stream().map(Value.class::cast).toList()));
  }

  private static Reply count(List<Value> values) {
    return Reply.integer(values.stream().filter(it -> it.text().isPresent()).count());
  }

  private static Reply texts(List<Value> values) {
    return Reply.array(values.stream().map(Commands::text).toList());
  }

  private static Reply text(Value value) {
    return value.text().map(Reply::text).orElse(Reply.NIL);
  }

  private static Command operate(Payload request) {
    return Command.of(request, Done.class, _ -> Reply.OK);
  }

  private static int number(String what, String word, int count) {
    return indexOf(what, word, IntStream.range(0, count).mapToObj(Integer::toString).toList());
  }

  private static int indexOf(String what, String word, List<String> choices) {
    if (!choices.contains(word)) {
      throw new IllegalArgumentException(
          "there is no " + what + " '" + word + "': use one of " + choices);
    }
    return choices.indexOf(word);
  }

  private static Step step(Payload operation) {
    if (!(operation instanceof Op op)) {
      throw new IllegalArgumentException(
          "transaction discarded: send REPLACE and MOVESHARD outside MULTI");
    }
    return switch (op) {
      case Get(String key) -> new Step(Kind.GET, key, "");
      case Put(String key, String text) -> new Step(Kind.PUT, key, text);
      case Append(String key, String text) -> new Step(Kind.APPEND, key, text);
      case Increment(String key) -> new Step(Kind.INCREMENT, key, "");
      case Delete(String key) -> new Step(Kind.DELETE, key, "");
    };
  }
}
