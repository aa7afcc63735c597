package dev.faultline.oauth2.walk;

import java.util.Locale;
import java.util.ResourceBundle;

/// The localized messages of walkthroughs.
public final class WalkthroughMessages {

  private static final ResourceBundle.Control NO_FALLBACK =
      ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);

  private final ResourceBundle bundle;

  private WalkthroughMessages(ResourceBundle bundle) {
    this.bundle = bundle;
  }

  /// The words of `locale`, Chinese or English.
  public static WalkthroughMessages in(Locale locale) {
    return new WalkthroughMessages(
        ResourceBundle.getBundle(
            "dev.faultline.oauth2.walk.messages",
            locale,
            WalkthroughMessages.class.getClassLoader(),
            NO_FALLBACK));
  }

  /// The text of `key`, such as `step.redeem`.
  ///
  /// @throws java.util.MissingResourceException when there is none
  public String say(String key) {
    return bundle.getString(key);
  }
}
