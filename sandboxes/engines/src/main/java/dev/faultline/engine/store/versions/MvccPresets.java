package dev.faultline.engine.store.versions;

import dev.faultline.engine.store.database.DatabasePlanFactory.PresetFactory;
import dev.faultline.sim.Preset;
import java.util.List;

/// The presets of the panel: a reader and concurrent writers.
final class MvccPresets {

  static final int ROWS = 2;

  private static final PresetFactory FACTORY =
      new PresetFactory(
          MvccRole.ID,
          List.of(
              "T8 begin snapshot",
              "T8 begin serializable",
              "T8 read 0",
              "T8 write 1",
              "T8 commit",
              "T9 begin snapshot",
              "T9 begin serializable",
              "T9 read 1",
              "T9 write 0",
              "T9 commit",
              "tidy"),
          false);

  static final List<Preset> ALL =
      List.of(
          preset("own-hands"),
          preset(
              "two-looks",
              "T1 begin read-committed",
              "T1 read 0",
              "T2 write 0",
              "T2 write 1",
              "T2 commit",
              "T1 read 1",
              "T1 commit"),
          preset(
              "lower-number",
              "T1 begin snapshot",
              "T2 begin snapshot",
              "T1 write 0",
              "T2 read 0",
              "T1 commit",
              "T2 read 0",
              "T2 commit"),
          preset(
              "long-reader",
              "T1 begin snapshot",
              "T2 write 0",
              "T2 commit",
              "T3 write 0",
              "T3 commit",
              "T1 read 0",
              "tidy",
              "T1 commit",
              "tidy"),
          preset(
              "two-writers",
              "T1 begin snapshot",
              "T2 begin snapshot",
              "T1 read 0",
              "T2 read 0",
              "T1 write 0",
              "T1 commit",
              "T2 write 0",
              "T2 commit"),
          preset("write-skew", skew("snapshot")),
          preset("serializable", skew("serializable")));

  private static Preset preset(String name, String... requests) {
    return FACTORY.preset(name, ROWS, List.of(), requests);
  }

  /// Write skew: two transactions read the same rows, and each deletes a different one.
  private static String[] skew(String level) {
    return new String[] {
      "T1 begin " + level,
      "T2 begin " + level,
      "T1 search 0-1",
      "T2 search 0-1",
      "T1 delete 0",
      "T2 delete 1",
      "T1 commit",
      "T2 commit"
    };
  }

  private MvccPresets() {}
}
