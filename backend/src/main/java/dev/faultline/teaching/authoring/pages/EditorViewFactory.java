package dev.faultline.teaching.authoring.pages;

import dev.faultline.content.casestudy.CaseVocabulary;
import dev.faultline.content.flow.TrafficFlowPreset;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.PlayableWrongStrategy;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Preset;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.teaching.authoring.edit.BuiltInContent;
import dev.faultline.teaching.authoring.edit.ExerciseDraft;
import dev.faultline.teaching.authoring.edit.ExerciseEditService;
import dev.faultline.teaching.authoring.edit.LessonLocation;
import dev.faultline.teaching.authoring.edit.RecordedRunService;
import dev.faultline.teaching.authoring.store.ContentLimits;
import dev.faultline.teaching.authoring.store.ContentTree;
import dev.faultline.teaching.authoring.store.CourseContentStore;
import dev.faultline.teaching.authoring.store.CourseFileTable;
import dev.faultline.teaching.course.Course;
import dev.faultline.teaching.scaffold.CustomExerciseTemplate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Builds the model of the editor for one file of a draft.
@Component
final class EditorViewFactory {

  /// Matches the kinds of file that have a help text. The matched name selects that text.
  private static final Pattern HAS_HELP =
      Pattern.compile(
          "(?<=/)((wrong|api)(?=/[^/]+\\.java$)|exercise\\.yaml$|(Spec|Starter|Reference)\\.java$)");

  private final CourseContentStore store;
  private final CourseFileTable files;
  private final BuiltInContent builtIn;
  private final ExerciseEditService exercises;
  private final RecordedRunService recorded;

  EditorViewFactory(
      CourseContentStore store,
      CourseFileTable files,
      BuiltInContent builtIn,
      ExerciseEditService exercises,
      RecordedRunService recorded) {
    this.store = store;
    this.files = files;
    this.builtIn = builtIn;
    this.exercises = exercises;
    this.recorded = recorded;
  }

  Map<String, Object> model(Course course, String path, ContentUrls urls) {
    ContentTree draft = store.draft(course.id());
    Optional<LessonLocation> lesson = LessonLocation.of(path, draft);
    Map<String, Object> model = urls.model(course);
    model.put("file", path);
    model.put("self", urls.editor(path));
    Matcher help = HAS_HELP.matcher(path);
    if (help.find()) {
      model.put("help", help.group());
    }
    // The page sends these two hashes back, so that a concurrent change can be detected.
    model.put("hash", draft.hashAt(path));
    model.put("beside", draft.siblingsHash(path));
    model.put("isEditable", ContentLimits.isText(path));
    model.put(
        "text", ContentLimits.isText(path) ? files.text(course.id(), draft.hashAt(path)) : "");
    model.put("isLessonText", LessonLocation.isText(path) && lesson.isPresent());
    model.put("tabs", lesson.map(it -> tabs(it, draft, urls)).orElse(List.of()));
    Language shown = previewLanguage(path, urls.language());
    lesson.ifPresent(
        it -> model.put("previewUrl", new ContentUrls(course.id(), shown).preview(it)));

    Optional<ExerciseDraft> exercise = exercises.exerciseAt(course.id(), path);
    model.put("isInExercise", exercise.filter(ExerciseDraft::isStrategy).isPresent());
    model.put(
        "choices", exercise.map(ExerciseDraft::declaredIds).orElse(ExerciseDraft.DeclaredIds.NONE));
    if (path.endsWith("/exercise.yaml") && exercise.filter(ExerciseDraft::isCase).isPresent()) {
      model.put("help", "case");
      model.put("vocabulary", CaseVocabulary.tables(urls.language()));
    }
    exercise.ifPresent(it -> model.put("anchor", "exercise-" + it.id().replace('/', '-')));
    if (LessonLocation.isText(path)) {
      model.put(
          "templates",
          Stream.of(CustomExerciseTemplate.values()).map(CustomExerciseTemplate::id).toList());
      model.put(
          "roles",
          builtIn.exercises().stream().map(it -> startingPoint(it, urls.language())).toList());
      model.put("predecessors", exercises.predecessors(course.id()));
      model.put("scenarios", scenarios(course.id(), path, urls.language()));
    }
    return model;
  }

  private static Language previewLanguage(String path, Language otherwise) {
    return Stream.of(Language.values())
        .filter(it -> path.endsWith("." + it.code() + ".md"))
        .findFirst()
        .orElse(otherwise);
  }

  /// A built-in exercise from which a new one can start.
  private static ChoiceView startingPoint(Exercise exercise, Language language) {
    ExerciseSpec spec = exercise.spec();
    String source =
        exercise.custom().isPresent() ? exercise.id() : spec.engine() + "/" + spec.role();
    return new ChoiceView(exercise.id(), exercise.title().in(language) + " · " + source);
  }

  /// The lesson's texts, then the files of each exercise in the order in which they are written.
  private static List<ChoiceView.ChoiceGroup> tabs(
      LessonLocation lesson, ContentTree draft, ContentUrls urls) {
    Map<String, List<ChoiceView>> groups = new TreeMap<>();
    // The last name here gets the first tab. Files that are not listed come after all of these.
    List<String> reverseOrder =
        List.of(
            "Reference",
            "Reference.java",
            "Starter.java",
            "Spec",
            "Spec.java",
            "api",
            "exercise.yaml");
    for (String path :
        draft.below(lesson.folder()).stream().filter(ContentLimits::isText).toList()) {
      String[] names = path.substring(lesson.folder().length() + 1).split("/", 2);
      groups
          .computeIfAbsent(names.length == 1 ? "" : names[0], _ -> new ArrayList<>())
          .add(new ChoiceView(urls.editor(path), names[names.length - 1]));
    }
    return groups.entrySet().stream()
        .map(it ->
            new ChoiceView.ChoiceGroup(
                it.getKey(),
                it.getValue().stream()
                    .sorted(
                        Comparator.comparingInt(
                            tab -> -reverseOrder.indexOf(tab.label().split("/", 2)[0])))
                    .toList()))
        .toList();
  }

  /// The simulations that the author can open in the panel: the presets for each custom exercise
  /// and wrong solution of the lesson, then those of each built-in engine. A choice's value is the
  /// query string of the panel's page. In it, `written` is the engine's name and `named` is the
  /// strategy's name, as a lesson's text must spell them.
  private List<ChoiceView.ChoiceGroup> scenarios(UUID course, String path, Language language) {
    List<ChoiceView.ChoiceGroup> groups = new ArrayList<>();
    for (Exercise it : recorded.customExercises(course, path)) {
      Engine engine = Engines.named(it.spec().engine());
      String written = RecordedRunService.writtenEngine(it);
      groups.add(group(written, engine, engine.presets(), "&written=" + written, language));
    }
    for (var named : recorded.wrongStrategies(course, path).entrySet()) {
      PlayableWrongStrategy it = named.getValue();
      ExerciseSpec spec = it.exercise().spec();
      Engine engine = Engines.named(spec.engine());
      groups.add(
          group(
              "wrong/" + it.name(),
              engine,
              // An engine without presets of its own cannot be embedded in a lesson.
              engine.presets().isEmpty() ? List.of() : engine.presets(spec.role()),
              "&strategy="
                  + it.strategy().id()
                  + "&named="
                  + named.getKey()
                  + "&written="
                  + RecordedRunService.writtenEngine(it.exercise()),
              language));
    }
    builtIn.exercises().stream()
        .filter(it -> it.custom().isEmpty())
        .map(it -> it.spec().engine())
        .distinct()
        .map(Engines::named)
        .forEach(
            engine -> groups.add(group(engine.name(), engine, engine.presets(), "", language)));
    return groups.stream().filter(it -> !it.choices().isEmpty()).toList();
  }

  private static ChoiceView.ChoiceGroup group(
      String label, Engine engine, List<Preset> presets, String query, Language language) {
    SentenceRenderer texts = SentenceRenderer.of(engine.name(), language.locale());
    return new ChoiceView.ChoiceGroup(
        label,
        presets.stream()
            .filter(it -> TrafficFlowPreset.find(engine.name(), it.name()).isEmpty())
            .map(it ->
                new ChoiceView(
                    "engine=" + engine.name() + "&preset=" + it.name() + query,
                    label + " · " + texts.text("preset." + it.name())))
            .toList());
  }
}
