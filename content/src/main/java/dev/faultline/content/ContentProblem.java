package dev.faultline.content;

import dev.faultline.content.wording.AuthoringError;
import java.nio.file.Path;
import java.util.Comparator;

/// A mistake of an author.
///
/// @param folder the content folder that it is in
/// @param file path below `folder`, with `/`
/// @param line from 1; 1 also where the file as a whole is meant
public record ContentProblem(Path folder, String file, int line, AuthoringError mistake)
    implements Comparable<ContentProblem> {

  private static final Comparator<ContentProblem> ORDER =
      Comparator.comparing(ContentProblem::folder)
          .thenComparing(ContentProblem::file)
          .thenComparingInt(ContentProblem::line);

  public ContentProblem {
    file = harmless(file);
  }

  /// In a folder that is yet to be named: readers see one folder at a time.
  ContentProblem(String file, int line, AuthoringError mistake) {
    this(Path.of(""), file, line, mistake);
  }

  /// The same, of `named`.
  ContentProblem in(Path named) {
    return new ContentProblem(named, file, line, mistake);
  }

  /// Where it is: `folder/file:line`.
  public String place() {
    return harmless(folder + "/") + file + ":" + line;
  }

  /// What is wrong, naming the thing and the value.
  public String what(Language language) {
    return harmless(mistake.what(language.locale()));
  }

  /// What to do about it.
  public String fix(Language language) {
    return harmless(mistake.fix(language.locale()));
  }

  @Override
  public int compareTo(ContentProblem other) {
    return ORDER.compare(this, other);
  }

  /// `folder/file:line: what — fix`, much as compilers say it.
  public String text(Language language) {
    return place() + ": " + what(language) + " — " + fix(language);
  }

  /// The same in the language of the file, as whoever writes `lesson.zh.md` reads Chinese; in
  /// English where the file has none.
  @Override
  public String toString() {
    return text(file.matches(".*\\.zh\\.[a-z]+") ? Language.ZH : Language.EN);
  }

  /// Names of files are what somebody chose, and may hold what would steer a terminal or turn the
  /// line around; in a problem they do not.
  private static String harmless(String text) {
    return text.replaceAll("\\s+", " ").replaceAll("\\p{Cntrl}|\\p{Cf}", "?");
  }
}
