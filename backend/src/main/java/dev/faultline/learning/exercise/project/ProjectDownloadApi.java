package dev.faultline.learning.exercise.project;

import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.infrastructure.visitor.Requester;
import dev.faultline.infrastructure.web.CachedResponseBody;
import dev.faultline.infrastructure.web.HelpParameter;
import dev.faultline.infrastructure.web.RequestLanguageResolver;
import dev.faultline.infrastructure.web.RequestRefusedException;
import dev.faultline.learning.access.ContentAccess;
import dev.faultline.learning.access.ContentAction;
import dev.faultline.learning.coursework.ItemKey;
import dev.faultline.learning.coursework.TeamCode;
import dev.faultline.learning.exercise.draft.DraftFiles;
import dev.faultline.learning.exercise.draft.DraftService;
import dev.faultline.learning.failingrun.DownloadableRun;
import dev.faultline.learning.failingrun.FailingRunTable;
import dev.faultline.learning.failingrun.StoredFailingRun;
import dev.faultline.learning.failingrun.TraceJsonReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// Exercises as Maven projects to download.
@RestController
final class ProjectDownloadApi {

  private static final MediaType ZIP = MediaType.parseMediaType("application/zip");
  private static final MediaType JAVA =
      MediaType.parseMediaType("text/x-java-source;charset=UTF-8");

  private final ProjectDownloadService projects;
  private final DraftService drafts;
  private final FailingRunTable runs;
  private final ContentAccess access;

  ProjectDownloadApi(
      ProjectDownloadService projects,
      DraftService drafts,
      FailingRunTable runs,
      ContentAccess access) {
    this.projects = projects;
    this.drafts = drafts;
    this.runs = runs;
    this.access = access;
  }

  /// The parameter `mine`, with or without a value, asks for the visitor's draft or their team's
  /// code instead of the starter. With `help=try`, the README leaves out the steps.
  @GetMapping("/api/exercises/{lesson}/{exercise}/project.zip")
  ResponseEntity<byte[]> project(
      @PathVariable String lesson,
      @PathVariable String exercise,
      @RequestLanguageResolver.FromQuery Language language,
      @RequestParam(defaultValue = "guide") String help,
      Requester requester,
      ServerWebExchange exchange) {
    Exercise found = downloadable(requester, lesson, exercise);

    Optional<String> solved = EngineJars.solvedRole(found.spec().engine(), found.spec().role());
    if (solved.filter(it -> access.hidesSolutionsOfRole(requester, it)).isPresent()) {
      throw RequestRefusedException.of(HttpStatus.FORBIDDEN, "download-withheld");
    }
    ProjectContents contents = contents(requester, found).guided(HelpParameter.isGuided(help));
    String fileName = "faultline-" + lesson + "-" + exercise + ".zip";
    if (!exchange.getRequest().getQueryParams().containsKey("mine")) {
      return projects
          .starterProject(contents, language)
          .download(ZIP, CacheControl.noCache().cachePublic(), fileName);
    }
    String source =
        contents
            .startingPoints()
            .flatMap(it -> code(requester, it, found).stream())
            .findFirst()
            .orElse(found.starter(language));
    return new CachedResponseBody(projects.build(source, contents, language))
        .download(ZIP, CacheControl.noStore().cachePrivate(), fileName);
  }

  /// A failing run as a JUnit test for the project. It holds no more of the run than `run.json`.
  @GetMapping("/api/exercises/{lesson}/{exercise}/runs/{hash}/test.java")
  ResponseEntity<byte[]> failingRunTest(
      @PathVariable String lesson,
      @PathVariable String exercise,
      @PathVariable String hash,
      @RequestLanguageResolver.FromQuery Language language,
      Requester requester) {
    Exercise found = downloadable(requester, lesson, exercise);
    StoredFailingRun stored =
        Optional.of(hash)
            .filter(it -> it.matches("[0-9a-f]{32}"))
            .flatMap(runs::find)
            .orElseThrow(RequestRefusedException::notFound);
    DownloadableRun run =
        stored
            .trace()
            .flatMap(trace ->
                DownloadableRun.of(found, hash, trace, TraceJsonReader.replay(stored.json())))
            .orElseThrow(() -> RequestRefusedException.of(HttpStatus.GONE, "run-test", found.id()));
    String source = projects.failingRunTest(run, contents(requester, found), language);
    return new CachedResponseBody(source.getBytes(StandardCharsets.UTF_8))
        .download(JAVA, CacheControl.noCache().cachePrivate(), run.className() + ".java");
  }

  /// Returns the requester's draft of `milestone`, or else their team's code. If `milestone` is
  /// earlier than `wanted`, the draft is used only if it is newer than the team's code.
  private Optional<String> code(Requester requester, Exercise milestone, Exercise wanted) {
    Optional<TeamCode> team = access.teamCode(requester, milestone);
    Instant since =
        team.filter(_ -> !milestone.id().equals(wanted.id()))
            .map(TeamCode::submittedAt)
            .orElse(Instant.MIN);
    return requester
        .id()
        .flatMap(visitor -> drafts.changedAfter(visitor, milestone.id(), since))
        .map(it -> it.source())
        .or(() -> team.map(it -> DraftFiles.join(milestone.spec(), it.files())));
  }

  private ProjectContents contents(Requester requester, Exercise exercise) {
    return ProjectContents.of(exercise, access.milestones(), it -> mayView(requester, it));
  }

  private boolean mayView(Requester requester, Exercise exercise) {
    try {
      access.require(requester, ItemKey.exercise(exercise.id()), ContentAction.VIEW);
      return true;
    } catch (RequestRefusedException _) {
      return false;
    }
  }

  private Exercise downloadable(Requester requester, String lesson, String exercise) {
    Exercise found = access.exercise(requester, lesson + "/" + exercise, ContentAction.VIEW);
    return Optional.of(found)
        .filter(Exercise::isDownloadable)
        .orElseThrow(RequestRefusedException::notFound);
  }
}
