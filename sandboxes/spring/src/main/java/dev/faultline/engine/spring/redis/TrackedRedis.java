package dev.faultline.engine.spring.redis;

import dev.faultline.engine.spring.run.Call;
import dev.faultline.engine.spring.run.Run;
import dev.faultline.engine.spring.run.Task;
import dev.faultline.engine.spring.script.Disturbance;
import dev.faultline.sim.RunOutcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.core.script.DigestUtils;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisNoScriptException;
import redis.clients.jedis.executors.CommandExecutor;

/// What Jedis sends its commands to, in place of a socket.
final class TrackedRedis implements CommandExecutor {

  private static final Set<Disturbance.Kind> FAULTS =
      Set.of(Disturbance.Kind.FAIL, Disturbance.Kind.LOSE_REPLY, Disturbance.Kind.LATE);

  /// The longest argument that a step shows whole.
  private static final int MAX_SHOWN = 40;

  private static final Pattern READS = Pattern.compile("h?m?get|hgetall|exists");
  private static final int MAX_SCRIPTS = 100;

  /// The scripts that have been sent, by their SHA-1.
  private final Map<String, byte[]> scripts = new LinkedHashMap<>();

  private final Supplier<RedisStore> store;

  TrackedRedis(Supplier<RedisStore> store) {
    this.store = store;
  }

  @Override
  public <T> T executeCommand(CommandObject<T> request) {
    List<byte[]> command = new ArrayList<>();
    request.getArguments().forEach(it -> command.add(it.getRaw()));
    return request.getBuilder().build(execute(Task.current(), withScript(command)));
  }

  /// Turns `EVALSHA` into `EVAL`, so that no step depends on what an earlier run has sent.
  private List<byte[]> withScript(List<byte[]> command) {
    String name = RedisCommands.nameOf(command);
    if (name.equals("evalsha")) {
      byte[] script = scripts.get(RedisCommands.text(command.get(1)));
      if (script == null) {
        throw new JedisNoScriptException("NOSCRIPT No matching script. Please use EVAL.");
      }
      command.set(0, Protocol.Command.EVAL.getRaw());
      command.set(1, script);
    } else if (name.equals("eval")
        && scripts.size() < MAX_SCRIPTS
        && command.get(1).length < RedisCommands.MAX_BYTES) {
      scripts.put(DigestUtils.sha1DigestAsHex(RedisCommands.text(command.get(1))), command.get(1));
    }
    return command;
  }

  @Override
  public void close() {}

  private @Nullable Object execute(Task task, List<byte[]> command) {
    Run run = task.run();
    Supplier<byte[]> effect = admit(run, command);
    Call call = run.beginCall(task, FAULTS).code(shown(command));
    if (call.suffers(Disturbance.Kind.FAIL)) {
      throw timeout(call.fault("fault.redis.fail"));
    }
    if (call.suffers(Disturbance.Kind.LATE)) {
      run.startOutside(
          run.scheduler().nowMicros() + call.faultMicros(),
          task.caller(),
          () -> {
            byte[] _ = effect.get();
            run.step(task.caller(), null)
                .code(shown(command))
                .fault("fault.redis.arrives")
                .record();
          });
      throw timeout(call.fault("fault.redis.late"));
    }
    byte[] reply = effect.get();
    if (!READS.matcher(RedisCommands.nameOf(command)).matches()) {
      run.onWrite(task);
    }
    if (call.suffers(Disturbance.Kind.LOSE_REPLY)) {
      throw timeout(call.fault("fault.redis.lose-reply"));
    }
    try {
      Object value = RedisCommands.parse(reply);
      (value == null
              ? call.result("result.nil")
              : call.result("result.value", RedisCommands.text(value)))
          .record();
      return value;
    } catch (JedisDataException e) {
      call.result("result.error", Objects.toString(e.getMessage())).record();
      throw e;
    }
  }

  /// Stops the run unless `command` may run, and returns what runs it.
  private Supplier<byte[]> admit(Run run, List<byte[]> command) {
    if (command.stream().mapToLong(it -> it.length + 1).sum() > RedisCommands.MAX_BYTES) {
      throw run.stop(RunOutcome.StopReason.THREW, "stopped.long", RedisCommands.MAX_BYTES);
    }
    String name = RedisCommands.nameOf(command);
    RedisStore keys = store.get();
    if (!name.equals("eval") && !RedisCommands.knows(name)) {
      throw run.stop(RunOutcome.StopReason.THREW, "stopped.redis.refused", name);
    }
    return () -> keys.execute(command);
  }

  private static String shown(List<byte[]> command) {
    StringJoiner text = new StringJoiner(" ");
    for (byte[] argument : command) {
      String word = RedisCommands.text(argument).strip();
      text.add(word.length() > MAX_SHOWN ? word.substring(0, MAX_SHOWN) + "…" : word);
    }
    return text.toString();
  }

  private static JedisConnectionException timeout(Call call) {
    call.record();
    return new JedisConnectionException("Read timed out");
  }
}
