package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.content.model.Exercise;
import dev.faultline.learning.exercise.project.ProjectZip;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.DownloadedProject;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.tidy.Shipped;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.web.util.HtmlUtils;

/// Downloads a failing run of the real grader as a test, and runs it in the exercise's project.
@Tag("integration")
class FailingRunDownloadTest {

  private static final Pattern LINK =
      Pattern.compile("/api/exercises/[^\"]*/runs/(\\w+)/test.java\\?lang=en");

  @TempDir private Path folder;

  /// A built-in engine and a custom exercise.
  @ParameterizedTest
  @ValueSource(strings = {"paxos/acceptor", "logical-clocks/broadcast"})
  void failsAsOnTheSiteAndPassesOnceFixed(String id) throws Exception {
    Exercise exercise = Shipped.catalogue().exercise(id).orElseThrow();
    Browser browser = SharedServers.real().browser();
    String page =
        String.valueOf(
            browser.submit(id, exercise.starter(), "run").getResponseHeaders().getLocation());
    browser.get(page + "/events");
    Matcher link = LINK.matcher(browser.body(page));
    assertThat(link.find()).isTrue();
    String name = "FailingRun" + link.group(1).substring(0, 8) + "Test";
    DownloadedProject.ofExercise(browser, id).unpackInto(folder);
    Path sources = folder.resolve(id.replace('/', '-')).resolve("src");
    Files.writeString(sources.resolve("test/java/" + name + ".java"), browser.body(link.group()));
    String runPage = HtmlUtils.htmlUnescape(browser.body("/en/runs/" + link.group(1)));

    assertThatThrownBy(() -> run(name))
        .hasMessageContaining("<--")
        .satisfies(it ->
            assertThat(runPage)
                .has(links(link.group()))
                .has(mainText(String.valueOf(it.getMessage()).lines().findFirst().orElseThrow())));

    Files.writeString(
        sources.resolve("main/java/" + exercise.spec().className() + ".java"),
        exercise.reference().text());
    run(name);
  }

  private void run(String test) throws Exception {
    try (var loader = ProjectZip.compile(folder)) {
      Object instance = BeanUtils.instantiateClass(loader.loadClass(test));
      ReflectionTestUtils.invokeMethod(instance, "everyPropertyHolds");
    }
  }
}
