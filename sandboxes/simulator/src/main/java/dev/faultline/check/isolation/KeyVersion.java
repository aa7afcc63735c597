package dev.faultline.check.isolation;

/// One version of a key, created by a write or a delete. Its name is unique per key: the value if
/// each value is written once, otherwise any identifier.
public record KeyVersion(String key, String name) {

  private static final String UNBORN = "unborn";

  public KeyVersion {
    if (key.isBlank() || name.isBlank()) {
      throw new IllegalArgumentException(
          "version '%s' of key '%s': give both a name".formatted(name, key));
    }
  }

  /// The version of a key before its first write (Adya's unborn version).
  public static KeyVersion unborn(String key) {
    return new KeyVersion(key, UNBORN);
  }

  boolean isUnborn() {
    return name.equals(UNBORN);
  }

  @Override
  public String toString() {
    return key + "=" + name;
  }
}
