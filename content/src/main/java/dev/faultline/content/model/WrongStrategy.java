package dev.faultline.content.model;

import dev.faultline.grader.SourceFile;
import java.util.OptionalInt;

/// A strategy that must fail.
///
/// @param property id of the property that it must violate
/// @param edit its patch of the reference; empty if it has its own file
/// @param stage the number, from 1, of the stage that must catch it; empty if any stage may
public record WrongStrategy(SourceFile source, String property, String edit, OptionalInt stage) {}
