package dev.faultline.oauth2;

import com.nimbusds.oauth2.sdk.util.URLUtils;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The parameters of a query string or a form. A parameter without a value counts as left out (RFC
/// 6749, sections 3.1 and 3.2).
final class OAuthParameters {

  private OAuthParameters() {}

  /// Values of `form` by name.
  static Map<String, List<String>> read(@Nullable String form) {
    return URLUtils.parseParameters(withValues(form));
  }

  /// Whether a parameter of `form` has several values.
  static boolean isAnyRepeated(@Nullable String form) {
    return read(form).values().stream().anyMatch(values -> values.size() > 1);
  }

  /// `form` without the parameters that have no value.
  static String withValues(@Nullable String form) {
    return form == null
        ? ""
        : Arrays.stream(form.split("&"))
            .filter(pair -> pair.indexOf('=') >= 0 && pair.indexOf('=') < pair.length() - 1)
            .collect(Collectors.joining("&"));
  }
}
