package dev.faultline.custom;

import dev.faultline.custom.api.Node;
import dev.faultline.custom.view.ViewDefinition;
import dev.faultline.custom.view.ViewText;
import dev.faultline.sim.Cluster;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualRequests;
import dev.faultline.sim.Named;
import dev.faultline.sim.PanelControls;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Role;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.Topology;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.adversary.FuzzSpecFactory;
import dev.faultline.sim.adversary.Fuzzable;
import dev.faultline.sim.adversary.LimitScenarios;
import dev.faultline.sim.kit.WorkloadLimits;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The display-only engine of a custom exercise, which an author defines in code called its *spec*.
/// That code runs only in a *runner*, a sandboxed process. This class knows just the
/// [SpecDescription], so it lists roles and presets and displays traces, but cannot execute runs.
public class CustomEngine implements Engine, Fuzzable {
  /// The id of the only role.
  public static final String ROLE = "node";

  /// The keys of the texts that an author may supply.
  public static final Pattern TEXT_KEY =
      Pattern.compile(
          "(family|property|preset)\\.[a-z0-9-]+(\\.about)?|(role|cell|node|group)\\.[a-z0-9-]+");

  /// The key of a node's name, such as `node.node.server2`. The groups are its kind and its number.
  private static final Pattern NODE_KEY =
      Pattern.compile("node\\." + ROLE + "\\.([a-z-]+)([0-9]*)");

  /// Starts the keys of the labels of the requests that a visitor can make.
  private static final String REQUEST_PREFIX = "wish." + ROLE + ".";

  private final String name;
  private final int version;
  private final SpecDescription description;
  private final Function<Locale, Map<String, String>> texts;
  private final ViewDefinition view;

  /// @param name starts with [Engines#CUSTOM_PREFIX]
  /// @param texts the author's plain texts in a language, by [#TEXT_KEY]
  public CustomEngine(
      String name,
      int version,
      SpecDescription description,
      Function<Locale, Map<String, String>> texts) {
    this(name, version, description, texts, Topology.EMPTY);
  }

  /// An engine whose panels draw `topology`.
  public CustomEngine(
      String name,
      int version,
      SpecDescription description,
      Function<Locale, Map<String, String>> texts,
      Topology topology) {
    this(name, version, description, texts, ViewDefinition.of(topology));
  }

  /// An engine whose panels draw `view`.
  public CustomEngine(
      String name,
      int version,
      SpecDescription description,
      Function<Locale, Map<String, String>> texts,
      ViewDefinition view) {
    this.view = view;
    this.name = name;
    this.version = version;
    this.description = description;
    this.texts = texts;
  }

  public final SpecDescription description() {
    return description;
  }

  @Override
  public final String name() {
    return name;
  }

  @Override
  public final int version() {
    return version;
  }

  @Override
  public final List<Role> roles() {
    return List.of(
        new Role(
            ROLE,
            Node.class,
            description.scenarios().stream().map(SpecDescription.Family::id).toList(),
            description.properties()));
  }

  @Override
  public final List<Preset> presets() {
    // A host's presets open only with a learner's code, so a lesson cannot embed them.
    return Engines.hostOf(name).isPresent() ? List.of() : description.presets();
  }

  @Override
  public final List<Preset> presets(String role) {
    return description.presets();
  }

  @Override
  public final Optional<Preset> preset(String id) {
    return description.presets().stream().filter(it -> it.name().equals(id)).findFirst();
  }

  @Override
  public final PanelControls controls(String role) {
    return host().map(it -> it.controls(role)).orElse(PanelControls.MESSAGES);
  }

  @Override
  public final ManualRequests manualRequests(String role, Plan plan) {
    return ManualRequests.like(description.presets(), role, plan);
  }

  @Override
  public final boolean acceptsTypedRequest(int node, String request) {
    return host().filter(it -> it.acceptsTypedRequest(node, request)).isPresent();
  }

  @Override
  public final View view(Trace trace) {
    return host()
        .map(it -> it.view(trace))
        .orElseGet(() -> View.of(trace, new CustomTraceFormatter(trace, view, this::nodeName)));
  }

  @Override
  public final Map<Integer, Sentence> captions(Trace trace) {
    return host()
        .map(it -> it.captions(trace))
        .orElseGet(() -> new CustomTraceFormatter(trace, view, this::nodeName).captions());
  }

  private Optional<Engine> host() {
    return Engines.hostOf(name).flatMap(Engines::find);
  }

  /// The host's bundle may use the same ids for its own roles. Its presets are its families.
  @Override
  public final Optional<String> authorText(String key, Locale locale) {
    return Engines.hostOf(name)
        .filter(_ -> key.matches("(family|property|preset)\\..*"))
        .map(_ -> texts.apply(locale).get(key.replaceFirst("^preset", "family")));
  }

  private ViewText nodeName(String id) {
    return ViewText.from(locale -> plainText("node." + ROLE + "." + id, locale).orElse(id));
  }

  /// The author's text, or a default that is derived from the id.
  @Override
  public final Optional<String> plainText(String key, Locale locale) {
    Matcher node = NODE_KEY.matcher(key);
    if (node.matches()) {
      return Optional.ofNullable(texts.apply(locale).get("node." + node.group(1)))
          .map(kind -> (kind + " " + node.group(2)).strip());
    }
    if (key.startsWith(REQUEST_PREFIX)) {
      return view.requestLabel(key.substring(REQUEST_PREFIX.length()), locale);
    }
    if (!TEXT_KEY.matcher(key).matches()) {
      return view.text(key, locale);
    }
    return Optional.ofNullable(texts.apply(locale).get(key))
        .or(() -> Optional.of(defaultText(key.split("\\.", -1), locale)));
  }

  /// Returns the text for a key that the author has left out: usually the words of its id, and for
  /// `family.ID.about` a description of the family's faults.
  ///
  /// @param key the parts of a [#TEXT_KEY], such as `family`, `lossy-links` and `about`
  private String defaultText(String[] key, Locale locale) {
    String words = key[1].replace('-', ' ');
    if (key[0].equals("role")) {
      return SentenceRenderer.of(name, locale).find("custom.role." + key[1]).orElse(words);
    }
    if (key.length == 2) {
      return key[0].equals("cell")
          ? words
          : Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }
    if (Engines.hostOf(name).isPresent()) {
      return "";
    }
    SentenceRenderer messages = SentenceRenderer.of(name, locale);
    return description.scenarios().stream()
        .filter(it -> key[0].equals("family") && it.id().equals(key[1]))
        .flatMap(it ->
            it.faults().isEmpty()
                ? Stream.of("none")
                : it.faults().stream().map(fault -> Named.idOf(fault.name())))
        .map(fault -> messages.text("fault." + fault))
        .collect(Collectors.joining(locale.equals(Locale.ENGLISH) ? " " : ""));
  }

  /// Fuzzing needs a runner, so the factory can only report the sizes of its limit scenarios.
  @Override
  public Optional<FuzzSpecFactory> fuzzSpecs(String role) {
    if (Engines.hostOf(name).isPresent()) {
      return Optional.empty();
    }
    FuzzSpecFactory specs =
        _ -> {
          throw needsRunner();
        };
    return Optional.of(specs.withLimits(() -> limits(specs, 1, List.of())));
  }

  /// The limit scenarios for the workloads of `specs`.
  ///
  /// @param gapMicros the time between sequential requests
  protected final LimitScenarios limits(
      FuzzSpecFactory specs, long gapMicros, List<WorkloadLimits.Link> links) {
    WorkloadLimits workload = new WorkloadLimits(specs, gapMicros, 0, links);
    LimitScenarios limits =
        workload.scenarios(
            /* sequential= */ 300,
            /* concurrent= */ 24,
            /* outageSeconds= */ 60,
            /* delaySeconds= */ 60);
    if (onlyDelaysMessages()) {
      limits = limits.lasting(/* maxSeconds= */ 60, workload::stall);
    }
    return description.permits(FaultKind.CRASHES)
        ? limits.sized(LimitScenarios.Unit.RESTARTS, 20, workload::restarts)
        : limits;
  }

  /// Whether messages may be late but links never fail, so that a run's outages would be removed.
  private boolean onlyDelaysMessages() {
    return (description.permits(FaultKind.DELAYS) || description.permits(FaultKind.FIFO_DELAYS))
        && Stream.of(FaultKind.values())
            .filter(FaultKind::cutsLinks)
            .noneMatch(description::permits);
  }

  @Override
  public Plan plan(String role, String family, long seed) {
    throw needsRunner();
  }

  @Override
  public Cluster cluster(String role, Plan plan, Strategy strategy) {
    throw needsRunner();
  }

  @Override
  public Strategy plain(String role) {
    throw needsRunner();
  }

  private IllegalStateException needsRunner() {
    return new IllegalStateException("the custom engine " + name + " runs only in a runner");
  }
}
