package dev.faultline.testing.changed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The built-in lessons, and what their exercises and texts refer to.
final class LessonFolders {

  private static final Pattern FILE = Pattern.compile("content/lessons/[^/]+/(?:\\d+-)?([^/]+)/.*");

  /// The YAML and Markdown files of each lesson, joined.
  private final Map<String, String> texts = new TreeMap<>();

  LessonFolders(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root.resolve("content/lessons"))) {
      for (Path file : files.filter(it -> it.toString().matches(".*\\.(yaml|md)")).toList()) {
        Optional<String> lesson = lessonOf(root.relativize(file).toString());
        if (lesson.isPresent()) {
          texts.merge(lesson.get(), "\n" + Files.readString(file), String::concat);
        }
      }
    }
  }

  /// The id of the lesson whose folder has this path.
  static Optional<String> lessonOf(String path) {
    return Optional.of(FILE.matcher(path)).filter(Matcher::matches).map(it -> it.group(1));
  }

  /// Whether this file of a lesson is one of its texts or figures, and so in no exercise's folder.
  static boolean isText(String path) {
    return path.matches("content/lessons/[^/]+/[^/]+/(figures/|runs/)?[^/]+");
  }

  /// The lesson, and those whose exercises build on its exercises, directly or not.
  Set<String> withFollowers(String lesson) {
    Set<String> lessons = new TreeSet<>();
    Deque<String> queue = new ArrayDeque<>(List.of(lesson));
    while (!queue.isEmpty()) {
      String next = queue.remove();
      if (lessons.add(next)) {
        queue.addAll(matching("follows\\W+" + Pattern.quote(next) + "/"));
      }
    }
    return lessons;
  }

  Set<String> usingEngine(String engine) {
    return matching("engine\\W+" + Pattern.quote(engine) + "\\b");
  }

  private Set<String> matching(String regex) {
    Pattern pattern = Pattern.compile(regex);
    return texts.entrySet().stream()
        .filter(lesson -> pattern.matcher(lesson.getValue()).find())
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
