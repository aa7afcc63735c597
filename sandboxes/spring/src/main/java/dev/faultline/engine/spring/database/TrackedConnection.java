package dev.faultline.engine.spring.database;

import dev.faultline.engine.spring.run.Call;
import dev.faultline.engine.spring.run.Task;
import dev.faultline.engine.spring.script.Disturbance;
import dev.faultline.sim.RunOutcome;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.Savepoint;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A connection as Spring sees it. Its commits are outside calls, and a fault breaks it for good,
/// which rolls its transaction back.
final class TrackedConnection implements InvocationHandler {

  static final Set<Disturbance.Kind> FAULTS =
      Set.of(Disturbance.Kind.FAIL, Disturbance.Kind.LOSE_REPLY);

  private final Connections connections;
  private final Task task;
  private final SqlServer.Session session;
  private final Connection proxy;
  private boolean isInTransaction;
  private boolean hasStatements;
  private boolean isReadOnly;
  private boolean isBroken;
  private boolean isClosed;

  /// Null unless a statement is running.
  private @Nullable LockWaits waits;

  TrackedConnection(Connections connections, Task task, SqlServer.Session session) {
    this.connections = connections;
    this.task = task;
    this.session = session;
    this.proxy = proxy(Connection.class, this);
  }

  static <T> T proxy(Class<T> type, InvocationHandler handler) {
    ClassLoader loader = TrackedConnection.class.getClassLoader();
    return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, handler));
  }

  /// Calls H2, and throws its own exception instead of reflection's.
  static @Nullable Object forward(Object target, Method method, Object @Nullable [] arguments)
      throws SQLException {
    try {
      return method.invoke(target, arguments);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(method + " is not public", e);
    } catch (InvocationTargetException e) {
      switch (e.getCause()) {
        case SQLException cause -> throw cause;
        case Error cause -> throw cause;
        case null, default -> throw new SQLException("the database failed", "HY000");
      }
    }
  }

  Connection proxy() {
    return proxy;
  }

  Connections connections() {
    return connections;
  }

  Task task() {
    return task;
  }

  SqlServer.Session session() {
    return session;
  }

  boolean isInTransaction() {
    return isInTransaction;
  }

  boolean isReadOnly() {
    return isReadOnly;
  }

  /// Whether it may hold locks.
  boolean isActive() {
    return hasStatements || waits != null;
  }

  @Nullable LockWaits waits() {
    return waits;
  }

  void setWaits(@Nullable LockWaits waits) {
    this.waits = waits;
    hasStatements |= isInTransaction;
  }

  @Override
  public @Nullable Object invoke(Object self, Method method, Object @Nullable [] given)
      throws SQLException {
    Object[] arguments = given == null ? new Object[0] : given;
    return switch (method.getName()) {
      case "equals" -> arguments[0] instanceof Connection it && isBehind(it);
      case "hashCode" -> 0;
      case "toString" -> "connection";
      case "isClosed" -> isClosed;
      default -> {
        // Spring's clean-up after a crash would otherwise commit, by restoring auto-commit.
        task.ensureAlive();
        yield call(method, arguments);
      }
    };
  }

  private boolean isBehind(Connection other) {
    return Proxy.isProxyClass(other.getClass()) && equals(Proxy.getInvocationHandler(other));
  }

  private @Nullable Object call(Method method, Object[] arguments) throws SQLException {
    if (isClosed || !task.equals(Task.current())) {
      throw new SQLException("the connection is closed, or belongs to another thread", "08003");
    }
    Connection real = session.connection();
    switch (method.getName()) {
      case "prepareStatement", "createStatement" -> {
        return TrackedStatement.open(this, arguments);
      }
      case "setAutoCommit" -> {
        rollBackSilently();
        isInTransaction = !(Boolean) arguments[0];
        real.setAutoCommit(!isInTransaction);
      }
      case "setReadOnly" -> isReadOnly = (Boolean) arguments[0];
      case "setTransactionIsolation" -> {
        if (!arguments[0].equals(Connection.TRANSACTION_READ_COMMITTED)) {
          throw task.run().stop(RunOutcome.StopReason.THREW, "stopped.isolation");
        }
      }
      case "commit" -> commit();
      case "rollback" -> rollBack(arguments.length == 0 ? null : (Savepoint) arguments[0]);
      case "close" -> {
        isClosed = true;
        connections.close(this);
      }
      default -> {
        return forward(real, method, arguments);
      }
    }
    return null;
  }

  private void commit() throws SQLException {
    requireUnbroken();
    if (!hasStatements) {
      return;
    }
    Call call = task.run().beginCall(task, FAULTS).code("COMMIT");
    if (call.suffers(Disturbance.Kind.FAIL)) {
      throw breakAt(call.fault("fault.sql.fail"));
    }
    session.connection().commit();
    hasStatements = false;
    connections.onRelease();
    finish(call, /* hasCommitted= */ true);
  }

  /// Records a call that has taken effect, and then loses its reply if that is its fault.
  void finish(Call call, boolean hasCommitted) throws SQLException {
    SQLException lost = null;
    if (call.suffers(Disturbance.Kind.LOSE_REPLY)) {
      lost = breakAt(call.fault(hasCommitted ? "fault.sql.lose-commit" : "fault.sql.lose-reply"));
    } else {
      call.record();
    }
    if (hasCommitted) {
      task.run().onWrite(task);
      connections.listener().onCommit(task);
    }
    if (lost != null) {
      throw lost;
    }
  }

  private void rollBack(@Nullable Savepoint savepoint) throws SQLException {
    if (!hasStatements) {
      return;
    }
    if (savepoint == null) {
      rollBackSilently();
    } else {
      session.connection().rollback(savepoint);
      connections.onRelease();
    }
    task.run().step(task).code(savepoint == null ? "ROLLBACK" : "ROLLBACK TO SAVEPOINT").record();
  }

  void rollBackSilently() throws SQLException {
    if (hasStatements) {
      session.connection().rollback();
      hasStatements = false;
      connections.onRelease();
    }
  }

  /// Breaks this connection at `call`, and returns the error that its user gets.
  SQLException breakAt(Call call) throws SQLException {
    rollBackSilently();
    isBroken = true;
    call.record();
    return linkFailure();
  }

  void requireUnbroken() throws SQLException {
    if (isBroken) {
      throw linkFailure();
    }
  }

  private static SQLException linkFailure() {
    return new SQLRecoverableException("Communications link failure", "08S01");
  }
}
