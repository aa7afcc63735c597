package dev.faultline.content;

import java.util.List;

/// A part of the course outline.
///
/// @param id such as `consensus`
/// @param entries its lessons, in order, planned ones among them
public record OutlinePart(String id, BilingualText title, List<OutlineEntry> entries) {

  public OutlinePart {
    entries = List.copyOf(entries);
  }
}
