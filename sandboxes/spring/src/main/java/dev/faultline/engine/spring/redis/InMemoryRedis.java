package dev.faultline.engine.spring.redis;

import com.github.fppt.jedismock.datastructures.Slice;
import com.github.fppt.jedismock.exception.ArgumentException;
import com.github.fppt.jedismock.exception.WrongValueTypeException;
import com.github.fppt.jedismock.operations.CommandDescriptor;
import com.github.fppt.jedismock.operations.CommandFactory;
import com.github.fppt.jedismock.server.Response;
import com.github.fppt.jedismock.storage.OperationExecutorState;
import dev.faultline.engine.spring.run.LibraryWork;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Redis as jedis-mock implements it, with our own `EVAL`.
public final class InMemoryRedis implements RedisStore {

  private static final int MAX_SHOWN_KEYS = 50;

  private final OperationExecutorState state;

  /// @param clock by which keys expire
  public InMemoryRedis(InstantSource clock) {
    Clock utc = clock.withZone(ZoneOffset.UTC);
    // The state asks its network client only for the clock.
    state =
        new OperationExecutorState(null, new TreeMap<>()) {
          @Override
          public Clock getClock() {
            return utc;
          }
        };
  }

  @Override
  public byte[] execute(List<byte[]> command) {
    String name = RedisCommands.nameOf(command);
    if (name.equals("eval")) {
      return LuaScript.run(this, command);
    }
    List<Slice> arguments = new ArrayList<>();
    command.subList(1, command.size()).forEach(it -> arguments.add(Slice.create(it)));
    byte[] reply = replyTo(name, arguments).data();
    LibraryWork.spend(arguments.size() + reply.length);
    return reply;
  }

  private Slice replyTo(String name, List<Slice> arguments) {
    try {
      CommandDescriptor command = Objects.requireNonNull(CommandFactory.lookup(name));
      command.validateArity(arguments.size());
      // Commands that add to a list or a sorted set notify the clients that wait on this monitor.
      synchronized (state.lock()) {
        return command.instantiate(state, arguments).execute();
      }
    } catch (ArgumentException | IllegalArgumentException | WrongValueTypeException e) {
      return Response.error(e.getMessage());
    } catch (RuntimeException e) {
      // The service cannot catch this error, so it is not blamed for it.
      throw new InternalError("jedis-mock failed on " + name, e);
    }
  }

  @Override
  public void clear() {
    state.clearAll();
  }

  @Override
  public Map<String, String> state() {
    Map<String, String> values = new LinkedHashMap<>();
    state.base().keys().stream()
        .map(Slice::toString)
        .sorted()
        .limit(MAX_SHOWN_KEYS)
        .forEach(key -> values.put("Redis " + key, valueOf(key)));
    return values;
  }

  private String valueOf(String key) {
    return switch (ask("type", key)) {
      case "hash" -> ask("hgetall", key);
      case "set" -> ask("smembers", key);
      case "list" -> ask("lrange", key, "0", "-1");
      case "zset" -> ask("zrange", key, "0", "-1");
      default -> ask("get", key);
    };
  }

  private String ask(String... words) {
    return RedisCommands.text(
        RedisCommands.parse(
            execute(Stream.of(words).map(it -> it.getBytes(StandardCharsets.UTF_8)).toList())));
  }
}
