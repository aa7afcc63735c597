package dev.faultline.content;

import dev.faultline.content.markdown.MarkdownBlock;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads `:::exhibit orders preset=lease`.
final class ExhibitDirective {

  private static final Pattern WORDS = Pattern.compile("(\\S+)(?:\\s+preset=(\\S+))?");

  private ExhibitDirective() {}

  /// Empty where `problems` was told why it can not be read.
  static Optional<Block.ExhibitPlace> read(
      MarkdownBlock.Directive directive, FileProblems problems) {
    Matcher words = WORDS.matcher(directive.arguments());
    Optional<Exhibit> exhibit = words.matches() ? Exhibit.of(words.group(1)) : Optional.empty();
    if (exhibit.isEmpty()) {
      List<String> all = Stream.of(Exhibit.values()).map(Exhibit::id).toList();
      problems.at(directive.line(), "exhibit.unreadable", directive.arguments(), all);
      return Optional.empty();
    }
    List<String> presets = exhibit.get().presets();
    String preset = Optional.ofNullable(words.group(2)).orElse(presets.getFirst());
    if (!presets.contains(preset)) {
      problems.at(directive.line(), "exhibit.preset", words.group(1), preset, presets);
      return Optional.empty();
    }
    return Optional.of(new Block.ExhibitPlace(exhibit.get(), preset));
  }
}
