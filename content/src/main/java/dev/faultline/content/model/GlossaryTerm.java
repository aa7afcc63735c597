package dev.faultline.content.model;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// A term of the field, as the glossary explains it.
///
/// @param id its anchor in the glossary, such as `idempotent`
/// @param zh its names in Chinese, the usual one first
/// @param en the same in English
/// @param aliases further words in any language that search finds it by; never linked or shown
/// @param explainedIn id of the lesson that teaches it
/// @param about one or two sentences, plain text
/// @param sourceHtml the citation for any factual claim; inline HTML, may be empty
/// @param lessons ids of the lessons that link it automatically; empty for all
public record GlossaryTerm(
    String id,
    List<String> zh,
    List<String> en,
    List<String> aliases,
    Optional<String> explainedIn,
    BilingualText about,
    String sourceHtml,
    Set<String> lessons) {

  public GlossaryTerm {
    zh = List.copyOf(zh);
    en = List.copyOf(en);
    aliases = List.copyOf(aliases);
    // Sorted, because cache keys contain it.
    lessons = Collections.unmodifiableSet(new TreeSet<>(lessons));
  }

  /// Its names in `language`, the usual one first.
  public List<String> names(Language language) {
    return switch (language) {
      case ZH -> zh;
      case EN -> en;
    };
  }

  /// Its usual name in `language`.
  public String name(Language language) {
    return names(language).getFirst();
  }

  /// Its address in `language`.
  public String url(Language language) {
    return Glossary.url(language) + "#" + id;
  }
}
