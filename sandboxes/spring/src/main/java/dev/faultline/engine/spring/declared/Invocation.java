package dev.faultline.engine.spring.declared;

import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A call of a method of the service, or of a remote interface.
record Invocation(Method method, List<@Nullable Object> arguments) {

  /// Ends a request whose client gives up after an error.
  static final String WITHOUT_RETRY = " without retry";

  private static final Pattern CALL = Pattern.compile("(\\w+)\\((.*)\\)(?:" + WITHOUT_RETRY + ")?");
  private static final Pattern REFERENCE = Pattern.compile("#([1-9]\\d?)");

  /// An argument that is the result of an earlier request.
  record ResultOf(int request) {}

  /// Reads a request such as `pay(1, 'key', #2)`.
  ///
  /// @param methods the service's, by name
  /// @throws IllegalArgumentException if it calls none of them, or its arguments do not fit
  static Invocation parse(String text, Map<String, Method> methods) {
    Matcher call = CALL.matcher(text);
    Method method = call.matches() ? methods.get(call.group(1)) : null;
    if (method == null) {
      throw new IllegalArgumentException(text + " calls no method of the service");
    }
    List<String> words =
        call.group(2).isBlank() ? List.of() : List.of(call.group(2).split(",", -1));
    if (words.size() != method.getParameterCount()) {
      throw new IllegalArgumentException(text + " has the wrong number of arguments");
    }
    List<@Nullable Object> arguments = new ArrayList<>();
    for (Class<?> type : method.getParameterTypes()) {
      String word = words.get(arguments.size()).strip();
      Matcher reference = REFERENCE.matcher(word);
      arguments.add(
          reference.matches()
              ? new ResultOf(Integer.parseInt(reference.group(1)))
              : Values.parse(type, word.replaceFirst("^'(.*)'$", "$1")));
    }
    return new Invocation(method, arguments);
  }

  /// The requests whose results it needs.
  List<Integer> references() {
    return arguments.stream()
        .flatMap(it -> it instanceof ResultOf(int request) ? Stream.of(request) : Stream.empty())
        .toList();
  }

  /// The arguments as parameters of a statement, by the names of the method's parameters.
  Map<String, @Nullable Object> byName() {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    for (Parameter parameter : method.getParameters()) {
      values.put(parameter.getName(), Values.toSql(arguments.get(values.size())));
    }
    return values;
  }

  /// The call as Java writes it.
  String text() {
    return arguments.stream()
        .map(Values::literal)
        .collect(Collectors.joining(", ", method.getName() + "(", ")"));
  }
}
