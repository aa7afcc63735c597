package dev.faultline.storage;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.h2.engine.SessionLocal;
import org.jspecify.annotations.Nullable;

/// Wraps a connection to the embedded database, so that its writes go through a [GroupCommit], and
/// a commit returns only when it is on the disk.
final class DurableConnection {

  private static final Pattern LOCKING_QUERY = Pattern.compile("(?i)\\bfor\\s+update\\b");

  private final Connection connection;
  private final SessionLocal session;
  private final GroupCommit commits;

  private DurableConnection(Connection connection, GroupCommit commits) throws SQLException {
    this.connection = connection;
    this.session = EmbeddedDatabase.session(connection);
    this.commits = commits;
  }

  static Connection of(Connection connection, GroupCommit commits) throws SQLException {
    DurableConnection durable = new DurableConnection(connection, commits);
    return proxy(Connection.class, (_, method, arguments) -> durable.onConnection(method, arguments));
  }

  private @Nullable Object onConnection(Method method, Object @Nullable [] arguments)
      throws SQLException {
    GroupCommit.Work<@Nullable Object> call = () -> invoke(connection, method, arguments);
    return switch (method.getName()) {
      case "commit" -> commit(call);
      // Changing the mode commits what is pending.
      case "setAutoCommit" -> session.hasPendingTransaction() ? commit(call) : call.run();
      case "rollback", "close" -> commits.endTransaction(call);
      case "createStatement", "prepareStatement", "prepareCall" -> {
        Object statement = Objects.requireNonNull(call.run());
        yield proxy(
            method.getReturnType(),
            (_, called, values) ->
                onStatement(
                    called.getName(),
                    () -> sqlIn(arguments) + sqlIn(values),
                    () -> invoke(statement, called, values)));
      }
      default -> call.run();
    };
  }

  private @Nullable Object onStatement(
      String method, Supplier<String> sql, GroupCommit.Work<@Nullable Object> call)
      throws SQLException {
    boolean writes =
        method.equals("executeQuery")
            ? LOCKING_QUERY.matcher(sql.get()).find()
            : method.startsWith("execute");
    if (!writes) {
      return call.run();
    }
    Object result = commits.execute(call);
    if (connection.getAutoCommit()) {
      commits.awaitDurable();
    }
    return result;
  }

  private @Nullable Object commit(GroupCommit.Work<@Nullable Object> call) throws SQLException {
    Object result = commits.endTransaction(call);
    commits.awaitDurable();
    return result;
  }

  /// JDBC passes SQL as the first argument, either to prepare a statement or to execute it.
  private static String sqlIn(Object @Nullable [] arguments) {
    return arguments != null && arguments[0] instanceof String sql ? sql : "";
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(
            DurableConnection.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static @Nullable Object invoke(Object target, Method method, Object @Nullable [] arguments)
      throws SQLException {
    try {
      return method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      if (e.getCause() instanceof SQLException cause) {
        throw cause;
      }
      throw new SQLException("the call of " + method.getName() + " failed", e);
    }
  }
}
