package dev.faultline.engine.spring.declared;

import dev.faultline.custom.run.SpecException;
import dev.faultline.engine.spring.step.StepCodec;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Reads an interface of an exercise's `api`.
final class ApiMethods {

  private static final int MAX_METHODS = 20;
  private static final int MAX_PARAMETERS = 8;

  private ApiMethods() {}

  /// The methods of `type`, by name.
  ///
  /// @param returnsLists whether a method may return a list
  static Map<String, Method> of(Class<?> type, boolean returnsLists) {
    if (!type.isInterface() || !isPublicApi(type)) {
      throw SpecException.here("service.interface", type.getSimpleName());
    }
    SpecException.checkRange("methods", type.getMethods().length, 1, MAX_METHODS);
    Map<String, Method> methods = new TreeMap<>();
    for (Method method : type.getMethods()) {
      SpecException.checkRange("parameters", method.getParameterCount(), 0, MAX_PARAMETERS);
      Type result = method.getGenericReturnType();
      boolean returnsValue =
          result.equals(void.class)
              || Values.isSupported(result)
              || (returnsLists && Values.elementOf(result).isPresent());
      if (methods.put(method.getName(), method) != null
          || !Modifier.isAbstract(method.getModifiers())
          || !isPublicApi(method.getDeclaringClass())
          || !returnsValue
          || !Stream.of(method.getGenericParameterTypes()).allMatch(Values::isSupported)) {
        throw SpecException.here("service.method", type.getSimpleName(), method.getName());
      }
    }
    return methods;
  }

  static boolean isPublicApi(Class<?> type) {
    return type.getPackageName().equals("api") && Modifier.isPublic(type.getModifiers());
  }

  static Method find(Map<String, Method> methods, String name) {
    Method method = methods.get(name);
    if (method == null) {
      throw SpecException.here("service.no-method", StepCodec.plain(name), methods.keySet());
    }
    return method;
  }

  static List<String> parameterNames(Method method) {
    return Stream.of(method.getParameters()).map(Parameter::getName).toList();
  }
}
