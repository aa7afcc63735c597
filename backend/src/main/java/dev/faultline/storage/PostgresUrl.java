package dev.faultline.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// A PostgreSQL URL such as `postgresql://USER:PASSWORD@HOST:PORT/NAME?sslmode=require`. Its string
/// form has no password.
///
/// @param location `HOST:PORT/NAME`
/// @param parameters of the JDBC driver, with the leading `?`; may be empty
public record PostgresUrl(String user, String password, String location, String parameters) {

  /// The password extends to the last `@`, so that most passwords need no percent-encoding.
  private static final Pattern FORM =
      Pattern.compile(
          "postgres(?:ql)?://([^:@/]+)(?::(.*))?@((?:[\\w.-]+|\\[[0-9a-fA-F:]+])(?::\\d{1,5})?/[^/?@\\s]+)(\\?[^@\\s]*)?");

  /// Empty if `url` has another form.
  public static Optional<PostgresUrl> parse(String url) {
    Matcher parts = FORM.matcher(url.strip());
    try {
      return parts.matches()
          ? Optional.of(
              new PostgresUrl(
                  decoded(parts.group(1)),
                  decoded(Objects.requireNonNullElse(parts.group(2), "")),
                  parts.group(3),
                  Objects.requireNonNullElse(parts.group(4), "")))
          : Optional.empty();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// Opens a new connection for each use, without time limits on statements.
  public DriverManagerDataSource unpooled() {
    DriverManagerDataSource source =
        new DriverManagerDataSource("jdbc:postgresql://" + location + parameters, user, password);
    Properties properties = new Properties();
    properties.setProperty("ApplicationName", "faultline");
    // The detail of an error quotes rows, which must not reach the log.
    properties.setProperty("logServerErrorDetail", "false");
    source.setConnectionProperties(properties);
    return source;
  }

  @Override
  public String toString() {
    return "postgresql://" + user + "@" + location;
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
  }
}
