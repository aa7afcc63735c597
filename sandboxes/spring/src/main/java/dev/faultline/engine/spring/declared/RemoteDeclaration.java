package dev.faultline.engine.spring.declared;

import dev.faultline.custom.run.SpecException;
import dev.faultline.engine.spring.spec.RemoteBuilder;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What a spec says about one remote interface.
final class RemoteDeclaration implements RemoteBuilder {

  private static final int MAX_MILLIS = 10_000;

  final Class<?> type;
  final Map<String, List<SpecSql>> statements = new TreeMap<>();
  final Map<String, Method> listeners = new TreeMap<>();
  long latencyMicros;

  private final Map<String, Method> methods;
  private final Map<String, Method> serviceMethods;
  private final Constructor<? extends RuntimeException> timeout;
  private final Throwable origin = new Throwable();

  RemoteDeclaration(
      Class<?> type,
      Class<? extends RuntimeException> timeout,
      Map<String, Method> serviceMethods) {
    this.type = type;
    this.methods = ApiMethods.of(type, /* returnsLists= */ true);
    this.serviceMethods = serviceMethods;
    this.timeout = constructorOf(timeout);
  }

  private static Constructor<? extends RuntimeException> constructorOf(
      Class<? extends RuntimeException> type) {
    if (!ApiMethods.isPublicApi(type) || Modifier.isAbstract(type.getModifiers())) {
      throw SpecException.here("service.timeout", type.getSimpleName());
    }
    try {
      return type.getConstructor();
    } catch (NoSuchMethodException _) {
      throw SpecException.here("service.timeout", type.getSimpleName());
    }
  }

  @Override
  public RemoteBuilder takesMillis(int millis) {
    latencyMicros = SpecException.checkRange("millis", millis, 0, MAX_MILLIS) * 1000;
    return this;
  }

  @Override
  public RemoteBuilder runs(String method, String sql) {
    Method declared = undeclared(method);
    List<SpecSql> all = SpecSql.statements(sql, ApiMethods.parameterNames(declared));
    if (declared.getReturnType() != void.class && all.getLast().changesRows()) {
      throw SpecException.here("service.no-result", method);
    }
    statements.put(method, all);
    return this;
  }

  @Override
  public RemoteBuilder publishes(String method, String listener) {
    Method declared = undeclared(method);
    Method receiver = ApiMethods.find(serviceMethods, listener);
    if (declared.getReturnType() != void.class
        || !Arrays.equals(declared.getParameterTypes(), receiver.getParameterTypes())) {
      throw SpecException.here("service.listener", method, listener);
    }
    listeners.put(method, receiver);
    return this;
  }

  private Method undeclared(String method) {
    if (isDeclared(method)) {
      throw SpecException.here("service.twice", method);
    }
    return ApiMethods.find(methods, method);
  }

  private boolean isDeclared(String method) {
    return statements.containsKey(method) || listeners.containsKey(method);
  }

  void checkComplete() {
    for (String method : methods.keySet()) {
      if (!isDeclared(method)) {
        throw new SpecException(origin, "service.undeclared", type.getSimpleName(), method);
      }
    }
  }

  /// The exception of a call that has timed out. Its constructor runs on the caller's budget.
  RuntimeException newTimeout() {
    try {
      return timeout.newInstance();
    } catch (ReflectiveOperationException e) {
      if (e.getCause() instanceof Error limit) {
        throw limit;
      }
      return new IllegalStateException("the call timed out");
    }
  }
}
