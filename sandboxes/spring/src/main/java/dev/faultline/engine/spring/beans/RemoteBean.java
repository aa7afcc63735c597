package dev.faultline.engine.spring.beans;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The client of a remote service, as a bean that the learner injects.
record RemoteBean(Class<?> type, Container.Outside outside) implements InvocationHandler {

  Object proxy() {
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this);
  }

  @Override
  public @Nullable Object invoke(Object self, Method method, @Nullable Object @Nullable [] given) {
    List<@Nullable Object> arguments = given == null ? List.of() : Arrays.asList(given);
    if (method.getDeclaringClass() != Object.class) {
      return outside.referee().callRemote(type, method, arguments);
    }
    return switch (method.getName()) {
      case "equals" -> type.isInstance(arguments.getFirst());
      case "hashCode" -> type.getName().hashCode();
      default -> type.getSimpleName();
    };
  }
}
