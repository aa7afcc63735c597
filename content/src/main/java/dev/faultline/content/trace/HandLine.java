package dev.faultline.content.trace;

import dev.faultline.sim.Action;
import dev.faultline.sim.ActionText;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Remains;
import java.util.List;

/// Reads what a person does by hand, and refuses what no person could do in that world.
final class HandLine {

  private HandLine() {}

  /// The action that `text` says.
  static Action read(String text, World world) throws BadLine {
    Action action;
    try {
      action = ActionText.read(text);
    } catch (IllegalArgumentException e) {
      throw new BadLine("trace.do", String.valueOf(e.getMessage()));
    }
    switch (action) {
      case Action.Crash(_, int node, _) -> crash(node, world);
      case Action.PowerCut(_, int node, Remains remains) -> {
        node(node, world);
        if (!world
            .engine()
            .remains(world.preset().role(), world.preset().plan())
            .contains(remains)) {
          throw new BadLine("trace.do", "'" + text + "' is no power cut that this panel offers");
        }
      }
      case Action.Restart(_, int node) -> node(node, world);
      case Action.Ask(_, int node, String what) -> ask(node, what, world);
      case Action.Cut(_, List<Integer> group) -> {
        for (int node : group) {
          node(node, world);
        }
      }
      case Action.Drop _,
          Action.Duplicate _,
          Action.Hold _,
          Action.Deliver _,
          Action.Delay _,
          Action.Mend _ -> {}
    }
    return action;
  }

  private static void crash(int node, World world) throws BadLine {
    node(node, world);
    if (!world.preset().crashes()) {
      throw new BadLine("trace.no-crash", world.preset().name());
    }
  }

  private static void ask(int node, String wish, World world) throws BadLine {
    Preset preset = world.preset();
    node(node, world);
    if (!preset.asked().contains(node) || !preset.wishes().contains(wish)) {
      throw new BadLine("trace.ask", node, wish, preset.name(), preset.asked(), preset.wishes());
    }
  }

  private static void node(int node, World world) throws BadLine {
    if (node >= world.nodes().size()) {
      throw new BadLine("trace.node.number", node, String.join(", ", world.nodes()));
    }
  }
}
