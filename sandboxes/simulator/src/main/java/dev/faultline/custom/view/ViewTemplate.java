package dev.faultline.custom.view;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A text in both languages with expressions in braces, such as `token {token}`.
public record ViewTemplate(List<Part> en, List<Part> zh) {

  private static final Pattern PART = Pattern.compile("\\{([^{}]*)}|[^{}]+|[{}]");

  /// Fixed text, or else the value of an expression.
  public record Part(String text, Optional<ViewExpression> value) {}

  /// Parses both languages of `text`.
  ///
  /// @throws IllegalArgumentException with the invalid part as its message
  public static ViewTemplate parse(ViewText text) {
    return new ViewTemplate(parts(text.en()), parts(text.zh()));
  }

  /// The expressions of both languages.
  public Stream<ViewExpression> expressions() {
    return Stream.concat(en.stream(), zh.stream()).flatMap(it -> it.value().stream());
  }

  private static List<Part> parts(String text) {
    List<Part> parts =
        PART.matcher(text)
            .results()
            .map(it ->
                new Part(it.group(), Optional.ofNullable(it.group(1)).map(ViewExpression::parse)))
            .toList();
    if (parts.stream().anyMatch(it -> it.text().matches("[{}]"))) {
      throw new IllegalArgumentException(text);
    }
    return parts;
  }
}
