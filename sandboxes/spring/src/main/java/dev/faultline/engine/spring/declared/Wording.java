package dev.faultline.engine.spring.declared;

import dev.faultline.custom.run.SpecException;
import dev.faultline.engine.spring.step.StepCodec;
import dev.faultline.sim.Sentence;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An author's sentence in both languages, with placeholders such as `{order_id}`.
record Wording(String english, String chinese) {

  private static final int MAX_CHARACTERS = 250;
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

  Wording {
    SpecException.checkRange("english.length", english.length(), 1, MAX_CHARACTERS);
    SpecException.checkRange("chinese.length", chinese.length(), 1, MAX_CHARACTERS);
  }

  /// Throws if it has a placeholder that is not among `names`.
  void checkNames(List<String> names, Throwable origin) {
    for (Matcher it = PLACEHOLDER.matcher(english + " " + chinese); it.find(); ) {
      if (!names.contains(it.group(1))) {
        throw new SpecException(origin, "service.placeholder", it.group(), names);
      }
    }
  }

  Sentence with(Map<String, @Nullable Object> values) {
    return Sentence.of("custom.text", fill(english, values), fill(chinese, values));
  }

  private static String fill(String text, Map<String, @Nullable Object> values) {
    return StepCodec.plain(
        PLACEHOLDER
            .matcher(text)
            .replaceAll(it ->
                Matcher.quoteReplacement(
                    StepCodec.plain(String.valueOf(values.get(it.group(1)))))));
  }
}
