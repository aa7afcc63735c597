package dev.faultline.content;

import dev.faultline.content.LessonBlock.EpidemicPlace;
import dev.faultline.content.LessonBlock.ExercisePlace;
import dev.faultline.content.LessonBlock.ExhibitPlace;
import dev.faultline.content.LessonBlock.Figure;
import dev.faultline.content.LessonBlock.LivePlace;
import dev.faultline.content.LessonBlock.Prose;
import dev.faultline.content.LessonBlock.ProtocolsPlace;
import dev.faultline.content.LessonBlock.RacePlace;
import dev.faultline.content.LessonBlock.SandboxPlace;
import dev.faultline.content.LessonBlock.SqlPlace;
import dev.faultline.content.LessonBlock.Trace;
import dev.faultline.content.flow.TrafficFlowPreset;
import dev.faultline.content.trace.FigureRunInputs;
import dev.faultline.engine.cache.replay.NamedAccessTrace;
import dev.faultline.engine.gossip.epidemic.EpidemicConfig;
import dev.faultline.engine.gossip.epidemic.EpidemicPreset;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sql.H2IsolationLevel;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Links from standalone pages back to their position in the lesson that they belong to. Whoever
/// was sent a link comes to the lesson too, so a way is found from what the page shows, and not
/// from where the reader was.
///
/// @param language of the page, which is kept
public record LessonBacklinks(CourseCatalogue catalogue, Language language) {

  private static final Pattern HEADING = Pattern.compile("<h[2-6] id=\"([^\"]+)\">");

  /// A way.
  ///
  /// @param title of the lesson
  public record Way(String url, String title) {}

  /// The id of what stands for `block` on its lesson's page; empty for prose, which has headings.
  public static String idOf(LessonBlock block) {
    return switch (block) {
      case Prose _ -> "";
      case Figure figure -> figure.id();
      case Trace trace -> trace.figure().id();
      case LessonBlock.Still still -> still.figure().id();
      case LessonBlock.QuizPlace(Quiz quiz) -> quiz.anchor();
      case ExercisePlace(String id) -> "exercise-" + id.replace('/', '-');
      case SandboxPlace(String engine, String preset) -> "page-panel-" + engine + "-" + preset;
      case RacePlace(NamedAccessTrace trace, _) -> "page-race-" + trace.id();
      case EpidemicPlace(EpidemicPreset opening) -> "page-epidemic-" + opening.id();
      case ProtocolsPlace() -> "page-protocols";
      case ExhibitPlace(InteractiveExhibit exhibit, String preset) ->
          "page-" + exhibit.id() + "-" + preset;
      case LivePlace _ -> "page-oauth2";
      case SqlPlace(String preset, List<H2IsolationLevel> levels) ->
          Stream.concat(Stream.of("page-sql", preset), levels.stream().map(H2IsolationLevel::id))
              .collect(Collectors.joining("-"));
    };
  }

  /// From an exercise or a puzzle.
  public List<Way> fromExercise(String id) {
    return first(new ExercisePlace(id)::equals);
  }

  /// From an author's strategy, which a puzzle or a figure shows.
  public List<Way> fromStrategy(String id) {
    return firstOf(
        List.of(
            new ExercisePlace(id)::equals,
            block ->
                traceOf(block)
                    .flatMap(trace -> trace.strategies().values().stream())
                    .anyMatch(shown -> shown.id().equals(id))));
  }

  /// From the panel of a preset: to its place, or else to a figure that shows a run of it, or else
  /// to a panel that offers it, or else to the first lesson that shows anything of its engine.
  public List<Way> fromPanel(String engine, String preset) {
    return firstOf(
        List.of(
            new SandboxPlace(engine, preset)::equals,
            block ->
                block instanceof LessonBlock.Still still
                    && still.figure().preset().equals(new TrafficFlowPreset(engine, preset)),
            block ->
                makings(block)
                    .anyMatch(it -> it.engine().equals(engine) && it.preset().equals(preset)),
            block ->
                block instanceof SandboxPlace(String itsEngine, String itsPreset)
                    && itsEngine.equals(engine)
                    && offers(Engines.named(engine), itsPreset, preset),
            block -> shows(block, engine)));
  }

  /// Whether `other` can be chosen in the panel of `preset`.
  private static boolean offers(Engine engine, String preset, String other) {
    return engine.preset(preset).stream()
        .flatMap(it -> engine.presets(it.role()).stream())
        .anyMatch(it -> it.name().equals(other));
  }

  /// From a race: to one about the same matter, on the same trace if there is one; or else to any.
  public List<Way> fromRace(RacePlace race) {
    Predicate<LessonBlock> alike =
        block -> block instanceof RacePlace it && it.isAboutAdmission() == race.isAboutAdmission();
    return firstOf(
        List.of(
            alike.and(block -> block instanceof RacePlace it && it.trace() == race.trace()),
            alike,
            RacePlace.class::isInstance));
  }

  /// From an epidemic: to the panel that opens so, or else to one with the same news, or to any.
  public List<Way> fromEpidemic(EpidemicConfig setup) {
    return firstOf(
        List.of(
            block -> block instanceof EpidemicPlace(EpidemicPreset it) && it.setup().equals(setup),
            block ->
                block instanceof EpidemicPlace(EpidemicPreset it)
                    && it.setup().news().deletes() == setup.news().deletes(),
            EpidemicPlace.class::isInstance));
  }

  /// From the table of protocols.
  public List<Way> fromProtocols() {
    return first(ProtocolsPlace.class::isInstance);
  }

  /// From an exhibit.
  public List<Way> fromExhibit(InteractiveExhibit exhibit) {
    return first(block -> block instanceof ExhibitPlace place && place.exhibit() == exhibit);
  }

  /// From the live authorization server.
  public List<Way> fromLive(String topic) {
    return first(new LivePlace(topic)::equals);
  }

  /// From sessions on a database: to the place of the preset, or else to the first that there is.
  public List<Way> fromSql(String preset) {
    return firstOf(
        List.of(
            block -> block instanceof SqlPlace place && place.preset().equals(preset),
            SqlPlace.class::isInstance));
  }

  /// From the API of `engine`: one to each lesson with exercises that are written against it.
  public List<Way> fromApi(String engine) {
    return catalogue.lessons().stream()
        .flatMap(lesson ->
            lesson.exercises().stream()
                .filter(exercise -> exercise.spec().engine().equals(engine))
                .limit(1)
                .map(exercise -> way(lesson, new ExercisePlace(exercise.id()))))
        .toList();
  }

  /// From a term: to the lesson that explains it, then to its first use in every other lesson.
  public List<Way> fromTerm(GlossaryTerm term) {
    Stream<Way> others =
        catalogue.lessons().stream()
            .filter(lesson -> !term.explainedIn().equals(Optional.of(lesson.id())))
            .flatMap(lesson -> fromTerm(term, lesson).stream());
    return Stream.concat(toExplanation(term).stream(), others).toList();
  }

  /// The section in which the term's own lesson first uses it, or else the top of that lesson.
  public Optional<Way> toExplanation(GlossaryTerm term) {
    return term.explainedIn()
        .flatMap(catalogue::lesson)
        .map(lesson ->
            fromTerm(term, lesson).orElse(new Way(url(lesson), lesson.text(language).title())));
  }

  private Optional<Way> fromTerm(GlossaryTerm term, Lesson lesson) {
    String link = " href=\"" + term.url(language) + "\"";
    List<LessonBlock> blocks = lesson.text(language).blocks();
    if (blocks.stream().noneMatch(it -> it instanceof Prose(String html) && html.contains(link))) {
      return Optional.empty(); // The usual case, and much cheaper than matching the headings.
    }
    String heading = "";
    for (LessonBlock block : blocks) {
      if (block instanceof Prose(String html)) {
        int at = html.indexOf(link);
        Matcher headings = HEADING.matcher(at < 0 ? html : html.substring(0, at));
        while (headings.find()) {
          heading = headings.group(1);
        }
        if (at >= 0) {
          String title = lesson.text(language).title();
          return Optional.of(new Way(url(lesson) + "#" + heading, title));
        }
      }
    }
    return Optional.empty();
  }

  private List<Way> firstOf(List<Predicate<LessonBlock>> wishes) {
    return wishes.stream().flatMap(wish -> first(wish).stream()).limit(1).toList();
  }

  private List<Way> first(Predicate<LessonBlock> wish) {
    return catalogue.lessons().stream()
        .flatMap(lesson ->
            lesson.text(language).blocks().stream().filter(wish).map(block -> way(lesson, block)))
        .limit(1)
        .toList();
  }

  private boolean shows(LessonBlock block, String engine) {
    return switch (block) {
      case SandboxPlace panel -> panel.engine().equals(engine);
      case ExercisePlace(String id) ->
          catalogue.exercise(id).filter(it -> it.spec().engine().equals(engine)).isPresent();
      case Trace _ -> makings(block).anyMatch(making -> making.engine().equals(engine));
      case LessonBlock.Still still -> still.figure().preset().engineName().equals(engine);
      case Prose _,
          Figure _,
          LessonBlock.QuizPlace _,
          RacePlace _,
          EpidemicPlace _,
          ProtocolsPlace _,
          ExhibitPlace _,
          LivePlace _,
          SqlPlace _ ->
          false;
    };
  }

  private static Stream<FigureRunInputs> makings(LessonBlock block) {
    return traceOf(block).flatMap(it -> it.figure().shots().stream()).map(shot -> shot.making());
  }

  private static Stream<Trace> traceOf(LessonBlock block) {
    if (block instanceof LessonBlock.QuizPlace(Quiz quiz)) {
      return quiz.run().stream().flatMap(LessonBacklinks::traceOf);
    }
    return block instanceof Trace trace ? Stream.of(trace) : Stream.empty();
  }

  private Way way(Lesson lesson, LessonBlock block) {
    return new Way(url(lesson) + "#" + idOf(block), lesson.text(language).title());
  }

  private String url(Lesson lesson) {
    return "/" + language.code() + "/lessons/" + lesson.id();
  }
}
