package dev.faultline.content.trace;

import dev.faultline.custom.CustomEngine;
import dev.faultline.sim.Engine;
import dev.faultline.sim.NodeSpec;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Property;
import dev.faultline.sim.Role;
import dev.faultline.sim.SentenceRenderer;
import java.util.List;
import java.util.Locale;

/// The names that the script lines of one run can refer to.
///
/// @param nodes names, by index
record TraceDirectiveScope(
    Engine engine, Preset preset, List<String> nodes, SentenceRenderer messages) {

  TraceDirectiveScope {
    nodes = List.copyOf(nodes);
  }

  /// The scope of a preset.
  static TraceDirectiveScope of(String engine, String preset, LessonEngines engines)
      throws TraceDirectiveSyntaxException {
    Engine named =
        engines
            .find(engine)
            .orElseThrow(() -> new TraceDirectiveSyntaxException(engines.unknown(engine)));
    List<String> presets = named.presets().stream().map(Preset::name).toList();
    if (!presets.contains(preset)) {
      throw new TraceDirectiveSyntaxException(
          presets.isEmpty() ? "engine.no-panel" : "engine.preset", engine, preset, presets);
    }
    Preset resolved = named.presets().get(presets.indexOf(preset));
    List<String> nodes =
        named instanceof CustomEngine custom
            ? custom.description().nodes()
            : named
                .cluster(resolved.role(), resolved.plan(), named.plain(resolved.role()))
                .nodes()
                .stream()
                .map(NodeSpec::name)
                .toList();
    return new TraceDirectiveScope(
        named, resolved, nodes, SentenceRenderer.of(named.name(), Locale.ENGLISH));
  }

  /// The index of the node `name`.
  int node(String name) throws TraceDirectiveSyntaxException {
    int index = nodes.indexOf(name);
    if (index < 0) {
      throw new TraceDirectiveSyntaxException("trace.node", name, nodes);
    }
    return index;
  }

  /// Throws unless the engine has the message key `prefix.name`.
  void requireMessage(String prefix, String name) throws TraceDirectiveSyntaxException {
    String key = prefix + "." + name;
    if (messages.text(key).equals(key)) {
      throw new TraceDirectiveSyntaxException("trace." + prefix, engine.name(), name);
    }
  }

  /// Throws unless the role under test has the property `id`.
  void requireProperty(String id) throws TraceDirectiveSyntaxException {
    Role role =
        engine.roles().stream().filter(r -> r.id().equals(preset.role())).findFirst().orElseThrow();
    List<String> ids = role.properties().stream().map(Property::id).toList();
    if (!ids.contains(id)) {
      throw new TraceDirectiveSyntaxException("role.property", role.id(), id, ids);
    }
  }
}
