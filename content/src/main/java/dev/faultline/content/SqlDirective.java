package dev.faultline.content;

import dev.faultline.content.markdown.MarkdownBlock;
import dev.faultline.sql.Isolation;
import dev.faultline.sql.Presets;
import dev.faultline.sql.SqlScript;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads `:::sql preset=NAME levels=ONE,OTHER`, whose last part may be left out.
///
/// @param problems hears what is wrong with it
record SqlDirective(MarkdownBlock.Directive directive, FileProblems problems) {

  private static final Pattern ARGUMENTS =
      Pattern.compile("preset=(\\S+)(?:\\s+levels=([^\\s,]+(?:,[^\\s,]+)*))?");

  Optional<Block> read() {
    Matcher matcher = ARGUMENTS.matcher(directive.arguments());
    if (!matcher.matches()) {
      return problem("sql.unreadable", directive.arguments());
    }
    String preset = matcher.group(1);
    Optional<SqlScript> script = Presets.named(preset, List.of(Isolation.READ_COMMITTED));
    if (script.isEmpty()) {
      return problem("sql.preset", preset, Presets.names());
    }
    List<String> ids = matcher.group(2) == null ? List.of() : List.of(matcher.group(2).split(","));
    List<Isolation> levels = ids.stream().flatMap(id -> Isolation.of(id).stream()).toList();
    if (levels.size() < ids.size()) {
      return problem("sql.levels", matcher.group(2), levels());
    }
    int sessions = script.get().sessions().size();
    return levels.size() > sessions
        ? problem("sql.sessions", preset, sessions, levels.size())
        : Optional.of(new Block.SqlPlace(preset, levels));
  }

  private static List<String> levels() {
    return Stream.of(Isolation.values()).map(Isolation::id).toList();
  }

  private Optional<Block> problem(String key, Object... arguments) {
    problems.at(directive.line(), key, arguments);
    return Optional.empty();
  }
}
