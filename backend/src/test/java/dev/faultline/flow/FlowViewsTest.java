package dev.faultline.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.Language;
import dev.faultline.content.flow.FlowFigure;
import dev.faultline.content.flow.FlowPreset;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.flow.Film;
import dev.faultline.sim.flow.FilmCodec;
import dev.faultline.sim.flow.FlowRole;
import dev.faultline.sim.flow.Script;
import dev.faultline.sim.flow.Tally;
import dev.faultline.sim.flow.Trouble;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.ResourceBundleMessageSource;

/// Pictures of films, whoever made them.
class FlowViewsTest {

  private static final FlowPreset PRESET = new FlowPreset("traffic", "one-slow-server");
  private static final FlowSelection ALONE =
      FlowSelection.opening(PRESET).with(new FlowSelection.Guest.Flawed("/en/puzzle"));

  private final FlowViews views = views();

  @Test
  void bothSidesHaveTheSameScales() {
    FlowView view = views.panel(FlowSelection.opening(PRESET), Optional.empty(), Language.EN);

    assertThat(scales(view.sides().getFirst()))
        .hasSize(4)
        .isEqualTo(scales(view.sides().getLast()));
  }

  @Test
  void stillSaysHowAStationIsAtItsMomentAndCarriesNoOther() {
    Trouble slow = PRESET.opening().script().troubles().getFirst();

    assertThat(still(0)).doesNotContain("slow", "data-frames", "data-legs");
    assertThat(still(slow.fromMillis() + slow.forMillis() / 2)).contains(">slow</");
  }

  @Test
  void choicesAreListsAndAmountsAreSlidersThatKeepTheirUnit() {
    FlowView.Form form =
        Objects.requireNonNull(
            views.panel(FlowSelection.opening(PRESET), Optional.empty(), Language.EN).form());
    List<FlowView.Range> trouble = form.troubles().getFirst().dials();

    assertThat(form.more())
        .filteredOn(it -> !it.names().isEmpty())
        .extracting(FlowView.Range::name)
        .containsExactly("d.rhythm");
    assertThat(trouble.getFirst().names()).startsWith("1", "2");
    assertThat(trouble.getLast().says()).endsWith("\u00a0s");
  }

  @Test
  void runWithoutAnAnswerHasNoTail() {
    FlowSelection dead =
        FlowSelection.opening(PRESET).with(Script.read("seconds.2_servers.1_down.0.1.0.9000"));

    assertThat(views.panel(dead, Optional.empty(), Language.EN).sides().getFirst().brief())
        .endsWith("lost, none answered");
  }

  @Test
  void textsOfAFilmAreEscaped() {
    Tally none = Tally.of(List.of());
    Film.Frame frame = new Film.Frame(0, none, List.of(new Film.Gauge(1, 0, 0, 0, "well", "")));
    Film.Place place = new Film.Place(Sentence.of("station.server", "\"><img>"), 0);
    Film film =
        new Film(
            1_000, List.of(place, place), List.of(frame), List.of(), 1, none, Optional.empty());

    FlowView.Shown shown = views.panel(ALONE, Optional.of(film), Language.EN).sides().getFirst();

    assertThat(shown.pictureHtml() + shown.graphsHtml())
        .contains("&lt;img&gt;")
        .doesNotContain("<img");
  }

  @Test
  void damagedFilmIsRefusedOrDrawn() {
    FlowRole<?> role = PRESET.role();
    Script script = Script.read("load.5_seconds.2_servers.1_down.0.1.500.500");
    List<Long> whole =
        PRESET.engine().measure(role.id(), role::plain, FilmCodec.order(script, 1_000_000));
    SplittableRandom random = new SplittableRandom(1);
    int drawn = 0;

    for (int i = 0; i < whole.size(); i++) {
      List<Long> damaged = new ArrayList<>(whole);
      damaged.set(i, whole.get(i) ^ (1L << random.nextInt(Long.SIZE)));
      drawn +=
          FilmCodec.read(damaged, role.millis(script))
              .map(film ->
                  views.panel(ALONE.with(script), Optional.of(film), Language.EN).sides().size())
              .orElse(0);
    }

    assertThat(drawn).isStrictlyBetween(0, whole.size());
  }

  private String still(int atMillis) {
    return views
        .still(new FlowFigure("figure-a", "", PRESET, atMillis, 1, List.of()), Language.EN)
        .sides()
        .getFirst()
        .pictureHtml();
  }

  private static List<String> scales(FlowView.Shown side) {
    return Pattern.compile("0–[\\d,]+")
        .matcher(side.graphsHtml())
        .results()
        .map(MatchResult::group)
        .toList();
  }

  private static FlowViews views() {
    ResourceBundleMessageSource words = new ResourceBundleMessageSource();
    words.setBasename("i18n/ui");
    words.setDefaultEncoding("UTF-8");
    return new FlowViews(words);
  }
}
