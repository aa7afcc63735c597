package dev.faultline.teaching.importer.source;

import java.util.Locale;

/// The reason why a file is not imported.
///
/// @param rule the setting or the name that excludes it, as the author would search for it
/// @param isIncludable whether the file only lacks a page of its own, so that a page may include it
public record Exclusion(String rule, boolean isIncludable, Cause cause) {
  public static final Exclusion DESELECTED = new Exclusion("—", false, Cause.DESELECTED);

  /// Who decided it.
  public enum Cause {
    /// The site's generator would not publish the file.
    UNPUBLISHED,
    /// The author took the page off the list before the import.
    DESELECTED,
    /// The file looks private, and the author has not asked for such files.
    PRIVATE,
    /// The same for a page that lies beside the site's folder, which is then the `rule`.
    BESIDE
  }

  /// For a file that the generator would not publish.
  public Exclusion(String rule, boolean isIncludable) {
    this(rule, isIncludable, Cause.UNPUBLISHED);
  }

  /// The last word of the keys of the messages that explain it, such as `file.private`.
  public String reason() {
    return cause.name().toLowerCase(Locale.ROOT);
  }
}
