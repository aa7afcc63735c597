package dev.faultline.grader;

import dev.faultline.grader.wording.GraderLocalizedText;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import java.util.List;
import java.util.Locale;

/// Renders the messages of a verdict, which come from the grader, the engine and the kernel.
public final class VerdictMessageRenderer {

  private final GraderLocalizedText grader;
  private final SentenceRenderer engine;

  private VerdictMessageRenderer(GraderLocalizedText grader, SentenceRenderer engine) {
    this.grader = grader;
    this.engine = engine;
  }

  /// The messages of the grader and of `engine`: Chinese for any Chinese locale, else English.
  public static VerdictMessageRenderer of(String engine, Locale locale) {
    Locale language =
        locale.getLanguage().equals(Locale.CHINESE.getLanguage()) ? Locale.CHINESE : Locale.ENGLISH;
    return new VerdictMessageRenderer(
        GraderLocalizedText.of(language), SentenceRenderer.of(engine, language));
  }

  /// These messages, with the names of the nodes of `role` in place of their ids.
  public VerdictMessageRenderer forRole(String role) {
    return new VerdictMessageRenderer(grader, engine.forRole(role));
  }

  /// Renders `sentence`; returns its key if no bundle has it.
  public String render(Sentence sentence) {
    if (!grader.has(sentence.key())) {
      return engine.render(sentence);
    }
    List<String> arguments = sentence.arguments().stream().map(this::argument).toList();
    return grader.render(new Sentence(sentence.key(), arguments));
  }

  /// An argument of the form `@key` is itself a key, perhaps of the engine's.
  private String argument(String argument) {
    boolean isKeyOfEngine = argument.startsWith("@") && !grader.has(argument.substring(1));
    return isKeyOfEngine ? engine.text(argument.substring(1)) : argument;
  }
}
