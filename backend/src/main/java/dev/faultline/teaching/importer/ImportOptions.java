package dev.faultline.teaching.importer;

import dev.faultline.content.model.Language;
import java.util.Optional;
import java.util.OptionalInt;

/// The choices that an author can make for an import.
///
/// @param splitLevel headings of this level or above start a lesson; [#NO_SPLIT] keeps each file
///   whole; if empty, only long files are split
/// @param language the language of all notes; if empty, it is detected for each file
/// @param prefix the first word of every lesson id and part id
/// @param includesPrivate whether to import the pages and attachments that look private, such as
///   those with a marked solution
public record ImportOptions(
    OptionalInt splitLevel, Optional<Language> language, String prefix, boolean includesPrivate) {
  public static final int NO_SPLIT = 0;
  public static final String DEFAULT_PREFIX = "my";

  public static ImportOptions defaults() {
    return new ImportOptions(
        OptionalInt.empty(), Optional.empty(), DEFAULT_PREFIX, /* includesPrivate= */ false);
  }
}
