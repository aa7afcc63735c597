package dev.faultline.sim.replay;

import dev.faultline.sim.ManualAction;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/// The content of a shareable link: a stored trace, or the state of a panel. As text it is
/// base64url of a version byte, a kind byte, and fields whose numbers are unsigned LEB128 varints;
/// at most {@link #MAX_CHARACTERS} long.
///
/// A token never holds a grading seed. Actions are in the order in which they are done.
public sealed interface ShareLinkToken {

  /// The longest token.
  int MAX_CHARACTERS = 6_000;

  /// Maximum number of actions per panel.
  int MAX_ACTIONS = 200;

  /// A trace that is stored under `hash`: the first 16 bytes of the SHA-256 of its JSON, in
  /// lower-case hexadecimal.
  record Stored(String hash) implements ShareLinkToken {

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{32}");

    public Stored {
      checkHash(hash);
    }
  }

  /// A panel of `engine`, starting from `base`, after `actions`.
  ///
  /// @param engineVersion the engine's version when the link was made
  record Panel(
      String engine, int engineVersion, Base base, StrategyRef strategy, List<ManualAction> actions)
      implements ShareLinkToken {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,39}");

    public Panel {
      checkName(engine);
      actions = List.copyOf(actions);
      if (actions.size() > MAX_ACTIONS) {
        throw new IllegalArgumentException(
            "it has " + actions.size() + " actions; at most " + MAX_ACTIONS + " are followed");
      }
    }

    /// The same panel with other actions.
    public Panel with(List<ManualAction> others) {
      return new Panel(engine, engineVersion, base, strategy, others);
    }

    static void checkName(String name) {
      if (!NAME.matcher(name).matches()) {
        throw new IllegalArgumentException("'" + name + "' is not a name of [a-z0-9-]");
      }
    }
  }

  /// The initial run of a panel.
  sealed interface Base {

    /// A preset of the engine.
    record Preset(String name) implements Base {

      public Preset {
        Panel.checkName(name);
      }
    }

    /// The run that is stored under `hash`.
    record Run(String hash) implements Base {

      public Run {
        checkHash(hash);
      }
    }
  }

  /// The strategy that a panel runs. A link never contains source code.
  sealed interface StrategyRef {

    /// The engine's built-in strategy.
    record Engine() implements StrategyRef {}

    /// A submitted strategy.
    ///
    /// @param id of the submission, without dashes
    record Submission(String id) implements StrategyRef {

      public Submission {
        checkHash(id);
      }
    }

    /// A lesson's demo strategy.
    ///
    /// @param id such as `paxos/short-memory`
    /// @param fingerprint the first 4 bytes of the SHA-256 of its source when the link was made, in
    ///   lower-case hexadecimal
    record Author(String id, String fingerprint) implements StrategyRef {

      /// The longest id.
      public static final int MAX_CHARACTERS = 80;

      private static final Pattern ID = Pattern.compile("[a-z][a-z0-9-]*/[A-Za-z][A-Za-z0-9-]*");
      private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{8}");

      public Author {
        if (id.length() > MAX_CHARACTERS || !ID.matcher(id).matches()) {
          throw new IllegalArgumentException("'" + id + "' is not a name of a lesson's strategy");
        }
        if (!FINGERPRINT.matcher(fingerprint).matches()) {
          throw new IllegalArgumentException("'" + fingerprint + "' is not 8 hexadecimal digits");
        }
      }
    }
  }

  /// This token as text.
  ///
  /// @throws IllegalArgumentException when it would be longer than {@link #MAX_CHARACTERS}
  default String encode() {
    ShareLinkTokenWriter out = new ShareLinkTokenWriter();
    switch (this) {
      case Stored stored -> out.stored(HexFormat.of().parseHex(stored.hash()));
      case Panel panel -> out.panel(panel);
    }
    String text = Base64.getUrlEncoder().withoutPadding().encodeToString(out.bytes());
    if (text.length() > MAX_CHARACTERS) {
      throw new IllegalArgumentException(
          "a link of " + text.length() + " characters is longer than " + MAX_CHARACTERS);
    }
    return text;
  }

  /// Decodes a token.
  ///
  /// @throws BadLinkException if `text` is invalid, truncated or of a later version
  static ShareLinkToken decode(String text) throws BadLinkException {
    if (text.length() > MAX_CHARACTERS) {
      throw new BadLinkException("the link is longer than " + MAX_CHARACTERS + " characters");
    }
    try {
      return new ShareLinkTokenReader(Base64.getUrlDecoder().decode(text)).read();
    } catch (IllegalArgumentException e) {
      throw new BadLinkException("the link is invalid: " + e.getMessage());
    }
  }

  private static void checkHash(String hash) {
    if (!Stored.HASH.matcher(hash).matches()) {
      throw new IllegalArgumentException("'" + hash + "' is not 32 hexadecimal digits");
    }
  }

  /// An unreadable link, with a user-facing message.
  final class BadLinkException extends Exception {

    BadLinkException(String message) {
      super(message);
    }
  }
}
