package dev.faultline.cli;

import dev.faultline.content.Language;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/// What stands on a command line after the command's name, held against what the command knows.
public final class CommandArguments {

  private final List<String> positional = new ArrayList<>();
  private final Map<String, String> values = new HashMap<>();
  private final Set<String> flags = new HashSet<>();

  private CommandArguments() {}

  /// What a command knows.
  ///
  /// @param valued options that take a value, such as `--port`
  /// @param flags options that take none, such as `--json`
  public record Known(Set<String> valued, Set<String> flags) {}

  /// Reads `words`. Options may stand anywhere, as `--name value` or `--name=value`; after `--`
  /// come no more of them.
  public static CommandArguments parse(List<String> words, Known known) throws UsageException {
    CommandArguments arguments = new CommandArguments();
    int at = 0;
    while (at < words.size()) {
      String word = words.get(at++);
      if (word.equals("--")) {
        arguments.positional.addAll(words.subList(at, words.size()));
        return arguments;
      }
      if (!word.startsWith("--")) {
        arguments.positional.add(word);
        continue;
      }
      int equals = word.indexOf('=');
      String name = equals < 0 ? word : word.substring(0, equals);
      if (known.flags().contains(name) && equals < 0) {
        arguments.flags.add(name);
      } else if (known.valued().contains(name)) {
        if (equals < 0 && at == words.size()) {
          throw new UsageException(name + " needs a value");
        }
        arguments.put(name, equals < 0 ? words.get(at++) : word.substring(equals + 1));
      } else {
        throw new UsageException(
            "there is no option '" + ClusterArguments.withoutPassword(word) + "' here");
      }
    }
    return arguments;
  }

  /// What is no option, in order.
  public List<String> positional() {
    return positional;
  }

  public boolean has(String flag) {
    return flags.contains(flag);
  }

  public Optional<String> value(String option) {
    return Optional.ofNullable(values.get(option));
  }

  Path path(String option, Path otherwise) {
    return value(option).map(Path::of).orElse(otherwise);
  }

  /// The whole number in `[least, most]` after `option`.
  int number(String option, int otherwise, int least, int most) throws UsageException {
    return optionalNumber(option, least, most).orElse(otherwise);
  }

  /// The same, if it stands there.
  OptionalInt optionalNumber(String option, int least, int most) throws UsageException {
    Optional<String> text = value(option);
    if (text.isEmpty()) {
      return OptionalInt.empty();
    }
    try {
      int number = Integer.parseInt(text.get());
      if (number >= least && number <= most) {
        return OptionalInt.of(number);
      }
    } catch (NumberFormatException _) {
      // Said below.
    }
    throw new UsageException(
        option + " '" + text.get() + "' is not a whole number in [" + least + ", " + most + "]");
  }

  /// The language after `--lang`; that of the machine where none is named, or English.
  Language language() throws UsageException {
    Optional<String> code = value("--lang");
    if (code.isEmpty()) {
      return Language.of(Locale.getDefault().getLanguage()).orElse(Language.EN);
    }
    return Language.of(code.get())
        .orElseThrow(() -> new UsageException("--lang '" + code.get() + "' is neither zh nor en"));
  }

  private void put(String name, String value) throws UsageException {
    if (values.put(name, value) != null) {
      throw new UsageException(name + " stands there twice");
    }
  }
}
