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

  /// What `engine` owes and does not do; nothing when all is well.
  public static List<String> complaints(Engine engine) {
    EngineConformance contract = new EngineConformance(engine, engine.getClass());
    for (Role role : engine.roles()) {
      role.families().forEach(family -> contract.runs(role.id(), family, SEEDS));
    }
    contract.words();
    return contract.complaints;
  }

  /// The part of it that is about the runs of one family, with the first `seeds` seeds.
  public static List<String> ofFamily(Engine engine, String role, String family, int seeds) {
    EngineConformance contract = new EngineConformance(engine, engine.getClass());
    contract.runs(role, family, seeds);
    return contract.complaints;
  }

  /// The part of it that is about words, which are in the message bundles of `messageOwner`.
  public static List<String> ofWords(Engine engine, Class<? extends Engine> messageOwner) {
    EngineConformance contract = new EngineConformance(engine, messageOwner);
    contract.words();
    return contract.complaints;
  }

  private void runs(String role, String family, int seeds) {
    String what = role + "/" + family;
    int planned = 0;
    int armed = 0;
    long events = 0;
    for (int seed = 0; seed < seeds && events < seeds * EVENTS_PER_SEED; seed++) {
      Scenario scenario = new Scenario(role, family, seed);
      RunSpec setting =
          new RunSpec(role, family, engine.plan(role, family, seed), RandomSource.ofSeed(seed));
      RunResult result = engine.runIfValid(setting, engine.plain(role), PLAIN);
      if (!(result.outcome() instanceof RunOutcome.Passed)) {
        complaints.add(what + ", seed " + seed + ": the plain strategy " + result.outcome());
      }
      planned += result.faultsPlanned();
      armed += result.faultsArmed();
      events += result.events();
      if (seed * SEEDS_PER_RECORDING < seeds) {
        recorded(what, scenario, result.digest());
        smaller(what, scenario);
      }
    }
    if (armed < planned * 9 / 10) {
      complaints.add(what + ": only " + armed + " of " + planned + " faults came to pass");
    }
  }

  private void recorded(String what, Scenario scenario, long digest) {
    RunResult recorded = engine.run(scenario, engine.plain(scenario.role()), RECORDED);
    if (recorded.digest() != digest) {
      complaints.add(what + ": a recording changes the run");
    }
    if (engine.view(Objects.requireNonNull(recorded.trace())).rows().isEmpty()) {
      complaints.add(what + ": a recording shows nothing");
    }
  }

  /// A failing run is made smaller before it is shown: whatever clients ask for may be all that is
  /// left of it, or may be left out.
  private void smaller(String what, Scenario scenario) {
    Plan plan = engine.plan(scenario.role(), scenario.family(), scenario.seed());
    for (int i = 0; i < Math.min(MAX_LEFT_OUT, plan.operations().size()); i++) {
      List<Operation> others = new ArrayList<>(plan.operations());
      Operation one = others.remove(i);
      for (List<Operation> asked : List.of(List.of(one), others)) {
        RunSpec setting =
            new RunSpec(
                scenario.role(),
                scenario.family(),
                plan.with(asked),
                RandomSource.ofSeed(scenario.seed()));
        RunOutcome outcome =
            engine.runIfValid(setting, engine.plain(scenario.role()), PLAIN).outcome();
        if (outcome instanceof RunOutcome.Broken) {
          String asks = ", seed " + scenario.seed() + ", where only " + asked + " is asked for: ";
          complaints.add(what + asks + "the plain strategy " + outcome);
        }
      }
    }
  }

  private void words() {
    Set<String> named = new TreeSet<>();
    for (Role role : engine.roles()) {
      named.add("role." + role.id());
      role.families().forEach(id -> named.addAll(List.of("family." + id, about("family", id))));
      for (NamedModelCheckSpec world : ModelCheckable.worlds(engine, role.id())) {
        named.addAll(List.of("family." + world.id(), about("family", world.id())));
      }
      for (Property property : role.properties()) {
        named.addAll(List.of("property." + property.id(), about("property", property.id())));
      }
    }
    engine.presets().forEach(it -> named.add("preset." + it.name()));
    engine.presets().forEach(it -> named.add(about("preset", it.name())));
    Set<String> english = keys(Locale.ENGLISH);
    Set<String> chinese = keys(Locale.CHINESE);
    missing(named, english, "messages_en.properties");
    missing(english, chinese, "messages_zh.properties");
    missing(chinese, english, "messages_en.properties");
  }

  private static String about(String kind, String id) {
    return kind + "." + id + ".about";
  }

  private void missing(Set<String> wanted, Set<String> there, String file) {
    wanted.stream()
        .filter(key -> !there.contains(key))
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
