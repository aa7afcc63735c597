package dev.faultline.content;

/// A work that a lesson cites.
///
/// @param html inline HTML, sanitised
public record Citation(String html) {}
