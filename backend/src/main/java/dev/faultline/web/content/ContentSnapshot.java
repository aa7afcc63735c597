package dev.faultline.web.content;

import dev.faultline.content.ContentProblem;
import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.Exercise;
import java.util.List;
import java.util.Map;

/// A snapshot of all content that the site shows. Immutable: who answers a request asks the shelf
/// once, and takes everything from the edition that it gets.
///
/// @param number another one for every change that can be seen on a page
/// @param closed why an exercise cannot be answered now, by its id
/// @param edited exercises with an edit that the gate is at work on, by their ids; until it has
///   passed they stay as they were
/// @param problems of the authors, of which none is in `catalogue`
public record ContentSnapshot(
    long number,
    CourseCatalogue catalogue,
    Map<String, Closed> closed,
    List<String> edited,
    List<ContentProblem> problems) {

  public ContentSnapshot {
    closed = Map.copyOf(closed);
    edited = List.copyOf(edited);
    problems = List.copyOf(problems);
  }

  /// Why an exercise cannot be answered.
  public enum Closed {
    /// The gate is at work.
    CHECKING,
    /// The gate had something to complain of.
    UNSOUND
  }

  /// The snapshot whose catalogue lists `id`: that of its course, or else this one.
  public ContentSnapshot holding(String id) {
    return new ContentSnapshot(number, catalogue.holding(id), closed, edited, problems);
  }

  /// Whether `exercise` can be answered.
  public boolean isOpen(Exercise exercise) {
    return !closed.containsKey(exercise.id());
  }
}
