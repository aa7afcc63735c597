package dev.faultline.engine.spring.declared;

import dev.faultline.engine.spring.run.Call;
import dev.faultline.engine.spring.run.Caller;
import dev.faultline.engine.spring.run.Run;
import dev.faultline.engine.spring.run.Task;
import dev.faultline.engine.spring.script.Disturbance;
import dev.faultline.sim.RunOutcome;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Carries out the calls that a service makes to remote services and to the broker, in one run. A
/// call takes effect halfway through the time that it takes.
final class RemoteCalls {

  /// The longest text in an argument or a result.
  private static final int MAX_CHARACTERS = 1_000;

  private static final Set<Disturbance.Kind> FAULTS =
      Set.of(Disturbance.Kind.FAIL, Disturbance.Kind.LOSE_REPLY, Disturbance.Kind.LATE);

  private final Run run;
  private final Ledgers ledgers;
  private final Consumer<Invocation> broker;
  private final Runnable onChange;

  /// @param broker delivers a call to the service
  /// @param onChange runs after each step that may have changed a ledger
  RemoteCalls(Run run, Ledgers ledgers, Consumer<Invocation> broker, Runnable onChange) {
    this.run = run;
    this.ledgers = ledgers;
    this.broker = broker;
    this.onChange = onChange;
  }

  /// Stops the run if `value` is too long to keep.
  static void checkLength(Run run, @Nullable Object value) {
    if (value instanceof String text && text.length() > MAX_CHARACTERS) {
      throw run.stop(RunOutcome.StopReason.THREW, "stopped.long", MAX_CHARACTERS);
    }
  }

  @Nullable Object call(RemoteDeclaration remote, Invocation invocation) {
    Task task = Task.current();
    invocation.arguments().forEach(it -> checkLength(run, it));
    String text = remote.type.getSimpleName() + "." + invocation.text();
    Call call = run.beginCall(task, FAULTS).code(text);
    travel(task, remote);
    @Nullable Object result = null;
    RuntimeException refusal = null;
    if (call.suffers(Disturbance.Kind.FAIL)) {
      call.fault("fault.remote.fail").record();
    } else if (call.suffers(Disturbance.Kind.LATE)) {
      call.fault("fault.remote.late").record();
      arriveLate(task.caller(), call.faultMicros(), text, remote, invocation);
    } else {
      try {
        result = apply(task, remote, invocation);
        show(call, invocation, result);
      } catch (IllegalArgumentException e) {
        refusal = e;
        call.result("result.error", String.valueOf(e.getMessage()));
      }
      (call.suffers(Disturbance.Kind.LOSE_REPLY) ? call.fault("fault.remote.lose-reply") : call)
          .record();
      onChange.run();
    }
    travel(task, remote);
    if (FAULTS.stream().anyMatch(call::suffers)) {
      throw remote.newTimeout();
    } else if (refusal != null) {
      throw refusal;
    }
    return result;
  }

  private static void travel(Task task, RemoteDeclaration remote) {
    task.ensureAlive();
    if (remote.latencyMicros > 0) {
      task.sleep(remote.latencyMicros / 2);
    }
  }

  private void arriveLate(
      Caller caller, long micros, String text, RemoteDeclaration remote, Invocation invocation) {
    run.startOutside(
        run.scheduler().nowMicros() + micros,
        caller,
        () -> {
          Call call = run.step(caller, null).code(text);
          try {
            Object _ = apply(Task.current(), remote, invocation);
          } catch (IllegalArgumentException e) {
            call.result("result.error", String.valueOf(e.getMessage()));
          }
          call.fault("fault.remote.arrives").record();
          onChange.run();
        });
  }

  /// @throws IllegalArgumentException if the remote service refuses the arguments
  private @Nullable Object apply(Task task, RemoteDeclaration remote, Invocation invocation) {
    String name = invocation.method().getName();
    Method listener = remote.listeners.get(name);
    if (listener != null) {
      broker.accept(new Invocation(listener, invocation.arguments()));
      return null;
    }
    List<SpecSql> statements = Objects.requireNonNull(remote.statements.get(name));
    if (statements.stream().anyMatch(SpecSql::changesRows)) {
      run.onWrite(task);
    }
    try {
      List<String> values =
          ledgers.transact(statements, invocation.byName()).stream()
              .flatMap(row -> Stream.ofNullable(Ledgers.first(row)))
              .map(String::valueOf)
              .toList();
      return convert(values, invocation.method());
    } catch (SQLException e) {
      run.checkLibraryWork();
      throw new IllegalArgumentException(
          "the request was refused, with SQLSTATE " + e.getSQLState());
    }
  }

  /// Without a row, the result is false, zero, null or an empty list.
  private static @Nullable Object convert(List<String> values, Method method) {
    Class<?> type = method.getReturnType();
    Optional<Class<?>> element = Values.elementOf(method.getGenericReturnType());
    if (element.isPresent()) {
      return values.stream().map(it -> Values.parse(element.get(), it)).toList();
    } else if (type == void.class || (values.isEmpty() && !type.isPrimitive())) {
      return null;
    }
    return Values.parse(type, values.isEmpty() ? "0" : values.getFirst());
  }

  private static void show(Call call, Invocation invocation, @Nullable Object result) {
    if (result instanceof List<?> list && list.isEmpty()) {
      call.result("result.no-rows");
    } else if (invocation.method().getReturnType() != void.class) {
      call.result("result.value", Values.literal(result));
    }
  }
}
