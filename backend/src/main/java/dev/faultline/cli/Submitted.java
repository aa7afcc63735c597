package dev.faultline.cli;

import dev.faultline.content.Catalogue;
import dev.faultline.content.ContentFolders;
import dev.faultline.content.Exercise;
import dev.faultline.content.ExerciseLoader;
import dev.faultline.content.Language;
import dev.faultline.grader.Secret;
import dev.faultline.grader.SourceFile;
import dev.faultline.intake.Intake;
import dev.faultline.intake.Item;
import dev.faultline.intake.Unread;
import dev.faultline.intake.Work;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What a command line says of submissions: the exercise, the files, the secret.
final class Submitted {

  private Submitted() {}

  /// The exercise `id`, for grading; empty, with the problems printed, if it cannot be loaded. The
  /// whole catalogue is read only to explain a failure.
  static Optional<Exercise> exercise(ContentFolders folders, String id, Console console)
      throws Usage {
    Optional<Exercise> alone = ExerciseLoader.withoutProse(folders, id);
    if (alone.isPresent()) {
      return alone;
    }
    Optional<Catalogue> catalogue = Contents.load(folders, console);
    if (catalogue.isPresent() && catalogue.get().exercise(id).isEmpty()) {
      throw new Usage(
          "there is no exercise '%s'; there are: %s"
              .formatted(id, String.join(", ", Contents.exerciseIds(catalogue.get()))));
    }
    return catalogue.flatMap(all -> all.exercise(id));
  }

  /// The files of one submission, of which `named` are files, folders or zip files.
  static List<SourceFile> sources(List<String> named, Exercise exercise, Language language)
      throws Usage {
    if (named.size() == 1 && !Files.exists(Path.of(named.getFirst()))) {
      Optional<SourceFile> own = beside(exercise, named.getFirst());
      if (own.isPresent()) {
        return List.of(own.get());
      }
    }
    List<SourceFile> files = new ArrayList<>();
    for (String name : named) {
      switch (Work.in(read(Path.of(name), Optional.empty(), language), exercise)) {
        case Work.Found found -> files.addAll(found.files());
        case Work.Missing missing -> throw new Usage(missing.why().words(language));
      }
    }
    return files;
  }

  /// The strategy of that name beside `exercise`: one that is a change of the reference has no
  /// file.
  private static Optional<SourceFile> beside(Exercise exercise, String name) {
    return exercise.strategies().stream()
        .filter(source -> source.name().equals(name + ".java"))
        .findFirst();
  }

  /// What a class handed in: a folder, a zip file, or a single file.
  static Item.Folder folder(Path named, Optional<Charset> zipEncoding, Language language)
      throws Usage {
    if (!Files.exists(named)) {
      throw new Usage("there is no folder '" + named + "', nor a zip file of that name");
    }
    Item item = read(named, zipEncoding, language);
    return item instanceof Item.Folder folder
        ? folder
        : new Item.Folder(item.name(), List.of(item));
  }

  private static Item read(Path named, Optional<Charset> zipEncoding, Language language)
      throws Usage {
    try {
      Item item = Intake.read(named, zipEncoding);
      if (item instanceof Item.Closed(_, Unread why)) {
        throw new Usage(why.words(language));
      }
      return item;
    } catch (IOException _) {
      throw new Usage("file '" + named + "' can not be read");
    }
  }

  /// The secret that is named, or that of the data folder; that one had to be made is said, since
  /// no site judges by it.
  static Secret secret(Arguments arguments, Console console) throws Usage {
    Optional<String> hex = arguments.value("--secret");
    if (hex.isEmpty()) {
      Path data = arguments.path("--data", Home.data());
      if (!Contents.hasSecret(data)) {
        console.say(
            "there was no secret in '%s', so a new one was made, and hidden runs are other ones than a"
                    .formatted(data)
                + " site's; name the data folder of its server with --data");
      }
      return Contents.secretIn(data);
    }
    try {
      return Secret.ofHex(hex.get());
    } catch (IllegalArgumentException e) {
      throw new Usage("--secret is not usable: " + e.getMessage());
    }
  }
}
