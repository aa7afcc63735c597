package dev.faultline.sim;

/// The id and the kind of a property that must hold in a run. Its display name and description are
/// `property.ID` in the bundle.
///
/// @param id such as `agreement`
/// @param kind when it must hold
public record Property(String id, Kind kind) {

  /// When a property must hold.
  public enum Kind {
    /// Always.
    SAFETY,
    /// Within a bounded virtual time after the faults stop.
    LIVENESS,
    /// A measured threshold with a stated margin.
    QUALITY
  }
}
