package dev.faultline.sim;

import java.util.Set;

/// The former name of [PanelControls], kept for existing engines.
@Deprecated
public enum Offer {
  MESSAGES,
  CUTS,
  MEMORY,
  HTTP;

  @Deprecated
  public static Offer from(PanelControls controls) {
    return controls == PanelControls.PARTITIONS ? CUTS : valueOf(controls.name());
  }

  /// See [PanelControls#of].
  @Deprecated
  public Set<ManualActionKind> of(Set<ManualActionKind> allowed) {
    return controls().of(allowed);
  }

  PanelControls controls() {
    return this == CUTS ? PanelControls.PARTITIONS : PanelControls.valueOf(name());
  }
}
