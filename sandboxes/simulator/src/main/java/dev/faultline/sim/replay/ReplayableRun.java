package dev.faultline.sim.replay;

import dev.faultline.sim.Plan;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RecordedRandomDraws;
import dev.faultline.sim.RunSpec;
import java.util.Base64;

/// A run that can be repeated without its seed: its plan, and all its recorded random draws.
///
/// @param role which strategy interface is under test
/// @param family of the plan, for the trace
public record ReplayableRun(String role, String family, Plan plan, RecordedRandomDraws draws) {

  /// Maximum number of draws that can be encoded.
  static final int MAX_DRAWS = 50_000;

  /// Maximum length of the encoded text.
  public static final int MAX_CHARACTERS = 1 << 20;

  /// The run of `preset` without manual actions.
  public static ReplayableRun of(Preset preset) {
    return new ReplayableRun(preset.role(), preset.name(), preset.plan(), RecordedRandomDraws.NONE);
  }

  /// The specification that reproduces this run.
  public RunSpec spec() {
    return new RunSpec(role, family, plan, RandomSource.of(draws));
  }

  /// A copy with another plan.
  ReplayableRun with(Plan other) {
    return new ReplayableRun(role, family, other, draws);
  }

  /// A copy with other draws.
  ReplayableRun with(RecordedRandomDraws others) {
    return new ReplayableRun(role, family, plan, others);
  }

  /// Whether it is small enough to encode; a strategy may draw any number of random values.
  public boolean isEncodable() {
    return draws.size() <= MAX_DRAWS;
  }

  /// As text: base64url of what {@link ReplayWriter} writes.
  public String encode() {
    byte[] bytes = new ReplayWriter().write(this);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /// Decodes a replay.
  ///
  /// @throws IllegalArgumentException with a user-facing message, if `text` is invalid, truncated
  ///   or of a later version
  public static ReplayableRun decode(String text) {
    if (text.length() > MAX_CHARACTERS) {
      throw new IllegalArgumentException("it is longer than " + MAX_CHARACTERS + " characters");
    }
    return new ReplayReader(Base64.getUrlDecoder().decode(text)).read();
  }
}
