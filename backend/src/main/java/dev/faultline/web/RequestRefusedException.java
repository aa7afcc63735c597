package dev.faultline.web;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/// Ends a request with an HTTP status and two sentences: the problem and its fix. They are
/// `refusal.KEY` and `refusal.KEY.fix` in the bundle `i18n/web`.
public final class RequestRefusedException extends RuntimeException {

  private static final int MAX_SHOWN_CHARACTERS = 40;

  private final HttpStatus status;
  private final String key;
  private final @Nullable String field;
  private final List<String> arguments;
  private final Duration retryAfter;

  private RequestRefusedException(
      HttpStatus status,
      String key,
      @Nullable String field,
      List<String> arguments,
      Duration retryAfter) {
    super(key, null, false, false);
    this.retryAfter = retryAfter;
    this.status = status;
    this.key = key;
    this.field = field;
    this.arguments = List.copyOf(arguments);
  }

  /// There is no such thing, or it is not the asker's: both look the same.
  public static RequestRefusedException notFound() {
    return of(HttpStatus.NOT_FOUND, "not-found");
  }

  /// `field` of the request is not as it must be.
  ///
  /// @param key which of the bundle's sentences says why
  public static RequestRefusedException field(String field, String key, Object... arguments) {
    return new RequestRefusedException(
        HttpStatus.BAD_REQUEST, key, field, texts(arguments), Duration.ZERO);
  }

  /// `field` of the request says `said`, and has to say one of `choices`.
  public static RequestRefusedException choice(String field, String said, List<String> choices) {
    return field(field, "choice", field, shown(said), String.join(", ", choices));
  }

  /// As much of what a request `said` as a sentence repeats.
  public static String shown(String said) {
    return said.length() <= MAX_SHOWN_CHARACTERS
        ? said
        : said.substring(0, MAX_SHOWN_CHARACTERS) + "…";
  }

  /// A request that ends with `status`.
  ///
  /// @param key which of the bundle's sentences says why
  public static RequestRefusedException of(HttpStatus status, String key, Object... arguments) {
    return new RequestRefusedException(status, key, null, texts(arguments), Duration.ZERO);
  }

  /// The same refusal with the header `Retry-After`.
  public RequestRefusedException withRetryAfter(Duration delay) {
    return new RequestRefusedException(status, key, field, arguments, delay);
  }

  /// Zero if the response has no such header.
  Duration retryAfter() {
    return retryAfter;
  }

  HttpStatus status() {
    return status;
  }

  String key() {
    return key;
  }

  /// The part of the request that is wrong, where it is one.
  @Nullable String field() {
    return field;
  }

  List<String> arguments() {
    return arguments;
  }

  private static List<String> texts(Object... arguments) {
    return Arrays.stream(arguments).map(String::valueOf).toList();
  }
}
