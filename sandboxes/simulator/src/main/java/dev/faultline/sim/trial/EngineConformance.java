package dev.faultline.sim.trial;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Property;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.Role;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.search.ModelCheckable;
import dev.faultline.sim.search.NamedModelCheckSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeSet;

/// The conformance checks for every engine: its reference strategies pass, also with fewer
/// requests; its faults are triggered; recording changes nothing and can be displayed; and every id
/// has a text in both languages.
public final class EngineConformance {

  /// The number of seeds per family in a complete check.
  public static final int SEEDS = 300;

  /// One in this many seeds is also run with recording, and with fewer requests.
  private static final int SEEDS_PER_RECORDING = 15;

  /// The event budget per requested seed. A family of long runs gets fewer seeds.
  private static final long EVENTS_PER_SEED = 1_000;

  private static final int MAX_LEFT_OUT = 6;
  private static final RunOptions PLAIN = new RunOptions(100_000_000, false);
  private static final RunOptions RECORDED = new RunOptions(100_000_000, true);

  private final Engine engine;
  private final Class<? extends Engine> messageOwner;
  private final List<String> complaints = new ArrayList<>();

  private EngineConformance(Engine engine, Class<? extends Engine> messageOwner) {
    this.engine = engine;
    this.messageOwner = messageOwner;
  }

  /// The conformance problems of `engine`; empty if there are none.
  public static List<String> complaints(Engine engine) {
    EngineConformance checks = new EngineConformance(engine, engine.getClass());
    for (Role role : engine.roles()) {
      role.families().forEach(family -> checks.checkRuns(role.id(), family, SEEDS));
    }
    checks.checkMessages();
    return checks.complaints;
  }

  /// Checks only the runs of one family, with the first `seeds` seeds.
  public static List<String> ofFamily(Engine engine, String role, String family, int seeds) {
    EngineConformance checks = new EngineConformance(engine, engine.getClass());
    checks.checkRuns(role, family, seeds);
    return checks.complaints;
  }

  /// Checks only the message bundles, which belong to `messageOwner`.
  public static List<String> ofWords(Engine engine, Class<? extends Engine> messageOwner) {
    EngineConformance checks = new EngineConformance(engine, messageOwner);
    checks.checkMessages();
    return checks.complaints;
  }

  private void checkRuns(String role, String family, int seeds) {
    String label = role + "/" + family;
    int planned = 0;
    int armed = 0;
    long events = 0;
    for (int seed = 0; seed < seeds && events < seeds * EVENTS_PER_SEED; seed++) {
      Scenario scenario = new Scenario(role, family, seed);
      RunSpec spec =
          new RunSpec(role, family, engine.plan(role, family, seed), RandomSource.ofSeed(seed));
      RunResult result = engine.runIfValid(spec, engine.plain(role), PLAIN);
      if (!(result.outcome() instanceof RunOutcome.Passed)) {
        complaints.add(label + ", seed " + seed + ": the plain strategy " + result.outcome());
      }
      planned += result.faultsPlanned();
      armed += result.faultsArmed();
      events += result.events();
      if (seed * SEEDS_PER_RECORDING < seeds) {
        checkRecording(label, scenario, result.digest());
        checkFewerRequests(label, scenario);
      }
    }
    if (armed < planned * 9 / 10) {
      complaints.add(label + ": only " + armed + " of " + planned + " faults fired");
    }
  }

  private void checkRecording(String label, Scenario scenario, long digest) {
    RunResult recorded = engine.run(scenario, engine.plain(scenario.role()), RECORDED);
    if (recorded.digest() != digest) {
      complaints.add(label + ": a recording changes the run");
    }
    if (engine.view(Objects.requireNonNull(recorded.trace())).rows().isEmpty()) {
      complaints.add(label + ": a recording shows nothing");
    }
  }

  /// Shrinking may remove any request, or leave only one, so the reference strategy must pass those
  /// plans too.
  private void checkFewerRequests(String label, Scenario scenario) {
    Plan plan = engine.plan(scenario.role(), scenario.family(), scenario.seed());
    for (int i = 0; i < Math.min(MAX_LEFT_OUT, plan.operations().size()); i++) {
      List<Operation> others = new ArrayList<>(plan.operations());
      Operation one = others.remove(i);
      for (List<Operation> requests : List.of(List.of(one), others)) {
        RunSpec spec =
            new RunSpec(
                scenario.role(),
                scenario.family(),
                plan.with(requests),
                RandomSource.ofSeed(scenario.seed()));
        RunOutcome outcome =
            engine.runIfValid(spec, engine.plain(scenario.role()), PLAIN).outcome();
        if (outcome instanceof RunOutcome.Broken) {
          String detail =
              ", seed " + scenario.seed() + ", where only " + requests + " is asked for: ";
          complaints.add(label + detail + "the plain strategy " + outcome);
        }
      }
    }
  }

  private void checkMessages() {
    Set<String> required = new TreeSet<>();
    for (Role role : engine.roles()) {
      required.add("role." + role.id());
      role.families().forEach(id -> required.addAll(List.of("family." + id, about("family", id))));
      for (NamedModelCheckSpec model : ModelCheckable.worlds(engine, role.id())) {
        required.addAll(List.of("family." + model.id(), about("family", model.id())));
      }
      for (Property property : role.properties()) {
        required.addAll(List.of("property." + property.id(), about("property", property.id())));
      }
    }
    engine.presets().forEach(it -> required.add("preset." + it.name()));
    engine.presets().forEach(it -> required.add(about("preset", it.name())));
    Set<String> english = keys(Locale.ENGLISH);
    Set<String> chinese = keys(Locale.CHINESE);
    missing(required, english, "messages_en.properties");
    missing(english, chinese, "messages_zh.properties");
    missing(chinese, english, "messages_en.properties");
  }

  private static String about(String kind, String id) {
    return kind + "." + id + ".about";
  }

  private void missing(Set<String> wanted, Set<String> present, String file) {
    wanted.stream()
        .filter(key -> !present.contains(key))
        .forEach(key -> complaints.add(file + " has no " + key));
  }

  private Set<String> keys(Locale locale) {
    Set<String> keys = new TreeSet<>();
    for (ResourceBundle part : SentenceRenderer.in(messageOwner, locale)) {
      for (String key : new TreeSet<>(part.keySet())) {
        if (!keys.add(key)) {
          complaints.add("two files messages_" + locale + ".properties have " + key);
        }
      }
    }
    return keys;
  }
}
