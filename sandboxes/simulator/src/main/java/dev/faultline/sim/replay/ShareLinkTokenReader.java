package dev.faultline.sim.replay;

import dev.faultline.sim.ManualAction;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PowerCutMode;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// Reads the bytes of a {@link ShareLinkToken}. All input is untrusted.
final class ShareLinkTokenReader {

  private static final int MAX_NAME = 40;
  private static final int HASH_BYTES = 16;
  private static final int FINGERPRINT_BYTES = 4;

  private final ShareLinkFieldReader in;

  ShareLinkTokenReader(byte[] bytes) {
    in = new ShareLinkFieldReader(bytes);
  }

  /// @throws IllegalArgumentException if the bytes are not a valid token
  ShareLinkToken read() {
    int version = in.octet();
    if (version != ShareLinkTokenWriter.VERSION) {
      throw new IllegalArgumentException("its version " + version + " is not known here");
    }
    ShareLinkToken token =
        switch (in.octet()) {
          case ShareLinkTokenWriter.STORED -> stored();
          case ShareLinkTokenWriter.PANEL -> panel();
          default -> throw new IllegalArgumentException("its kind is not known here");
        };
    in.end();
    return token;
  }

  private ShareLinkToken stored() {
    return new ShareLinkToken.Stored(hash());
  }

  private ShareLinkToken panel() {
    String engine = in.text(MAX_NAME);
    int version = in.integer();
    ShareLinkToken.Base base =
        switch (in.octet()) {
          case ShareLinkTokenWriter.PRESET -> new ShareLinkToken.Base.Preset(in.text(MAX_NAME));
          case ShareLinkTokenWriter.RUN -> new ShareLinkToken.Base.Run(hash());
          default -> throw new IllegalArgumentException("what it begins with is not known here");
        };
    ShareLinkToken.StrategyRef strategy = strategy();
    int count = in.integer(ShareLinkToken.MAX_ACTIONS, "actions");
    List<ManualAction> actions = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      actions.add(action());
    }
    return new ShareLinkToken.Panel(engine, version, base, strategy, actions);
  }

  private ShareLinkToken.StrategyRef strategy() {
    return switch (in.octet()) {
      case ShareLinkTokenWriter.OF_ENGINE -> new ShareLinkToken.StrategyRef.Engine();
      case ShareLinkTokenWriter.OF_SUBMISSION -> new ShareLinkToken.StrategyRef.Submission(hash());
      case ShareLinkTokenWriter.OF_AUTHOR ->
          new ShareLinkToken.StrategyRef.Author(
              in.text(ShareLinkToken.StrategyRef.Author.MAX_CHARACTERS), hex(FINGERPRINT_BYTES));
      default -> throw new IllegalArgumentException("its strategy is not known here");
    };
  }

  private String hash() {
    return hex(HASH_BYTES);
  }

  private String hex(int octets) {
    return HexFormat.of().formatHex(in.octets(octets));
  }

  private ManualAction action() {
    int kind = in.octet();
    int at = in.integer();
    return switch (kind) {
      case ShareLinkTokenWriter.DROP -> new ManualAction.Drop(at, in.integer());
      case ShareLinkTokenWriter.DUPLICATE -> new ManualAction.Duplicate(at, in.integer());
      case ShareLinkTokenWriter.HOLD -> new ManualAction.Hold(at, in.integer());
      case ShareLinkTokenWriter.DELIVER -> new ManualAction.Deliver(at, in.integer());
      case ShareLinkTokenWriter.DELAY -> new ManualAction.Delay(at, in.integer(), in.number());
      case ShareLinkTokenWriter.CRASH ->
          new ManualAction.Crash(at, in.integer(), ManualAction.CrashTiming.NOW);
      case ShareLinkTokenWriter.CRASH_BEFORE_SYNC ->
          new ManualAction.Crash(at, in.integer(), ManualAction.CrashTiming.BEFORE_SYNC);
      case ShareLinkTokenWriter.CRASH_AFTER_SYNC ->
          new ManualAction.Crash(at, in.integer(), ManualAction.CrashTiming.AFTER_SYNC);
      case ShareLinkTokenWriter.POWER_CUT_NONE ->
          new ManualAction.PowerCut(at, in.integer(), PowerCutMode.NONE);
      case ShareLinkTokenWriter.POWER_CUT_ALL ->
          new ManualAction.PowerCut(at, in.integer(), PowerCutMode.ALL);
      case ShareLinkTokenWriter.POWER_CUT_LAST ->
          new ManualAction.PowerCut(at, in.integer(), PowerCutMode.LAST);
      case ShareLinkTokenWriter.POWER_CUT_TORN ->
          new ManualAction.PowerCut(at, in.integer(), PowerCutMode.TORN);
      case ShareLinkTokenWriter.RESTART -> new ManualAction.Restart(at, in.integer());
      case ShareLinkTokenWriter.PARTITION -> new ManualAction.Cut(at, group());
      case ShareLinkTokenWriter.HEAL -> new ManualAction.Heal(at);
      case ShareLinkTokenWriter.REQUEST ->
          new ManualAction.Ask(at, in.integer(), in.text(ManualAction.Ask.MAX_BYTES));
      default -> throw new IllegalArgumentException("an action is not known here");
    };
  }

  /// The nodes on one side of a partition.
  private List<Integer> group() {
    List<Integer> group = new ArrayList<>();
    for (int left = in.integer(Plan.MAX_NODES, "nodes"); left > 0; left--) {
      group.add(in.integer());
    }
    return group;
  }
}
