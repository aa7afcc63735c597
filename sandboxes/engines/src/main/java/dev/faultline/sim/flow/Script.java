package dev.faultline.sim.flow;

import dev.faultline.sim.Action;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Setting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All that is decided before traffic flows: how the dials stand, and what goes wrong when. Its
/// text is part of links: words such as `load.80` and `slow.2.10.3000.4000`, with `_` between them.
///
/// @param dials by id; one that is missing has its usual value
/// @param troubles in the order in which they were added
public record Script(SortedMap<String, Integer> dials, List<Trouble> troubles) {

  /// The most troubles of one script.
  public static final int MAX_TROUBLES = 40;

  /// Everything as usual, and no trouble.
  public static final Script CALM = new Script(new TreeMap<>(), List.of());

  private static final int MAX_CHARACTERS = 2_000;
  private static final Pattern WORD =
      Pattern.compile("[a-z][a-z0-9-]{0,30}\\.[0-9]{1,9}((\\.[0-9]{1,9}){3})?");

  public Script {
    dials = Collections.unmodifiableSortedMap(new TreeMap<>(dials));
    troubles = List.copyOf(troubles);
    if (troubles.size() > MAX_TROUBLES) {
      throw new BadScript("troubles", troubles.size(), MAX_TROUBLES);
    }
  }

  /// The script that `text` stands for. Whether a world has all that is for [FlowRole#check].
  ///
  /// @throws BadScript when it is none
  public static Script read(String text) {
    if (text.length() > MAX_CHARACTERS) {
      throw new BadScript("long", text.length(), MAX_CHARACTERS);
    }
    return text.isEmpty() ? CALM : of(List.of(text.split("_", -1)));
  }

  /// The script that is played in `setting`, with what a person has asked for by hand.
  public static Script of(Setting setting) {
    List<String> words = new ArrayList<>();
    setting.plan().operations().forEach(operation -> words.add(operation.what()));
    for (Action action : setting.actions()) {
      if (action instanceof Action.Ask ask && !words.contains(ask.what())) {
        words.add(ask.what());
      }
    }
    return of(words);
  }

  /// The script of `plan`.
  static Script of(Plan plan) {
    return of(plan.operations().stream().map(Operation::what).toList());
  }

  private static Script of(List<String> words) {
    SortedMap<String, Integer> dials = new TreeMap<>();
    List<Trouble> troubles = new ArrayList<>();
    for (String word : words) {
      if (!WORD.matcher(word).matches()) {
        throw new BadScript("word", "“" + word + "”");
      }
      String[] parts = word.split("\\.", -1);
      int[] numbers = Arrays.stream(parts).skip(1).mapToInt(Integer::parseInt).toArray();
      if (numbers.length == 1) {
        dials.put(parts[0], numbers[0]);
      } else {
        troubles.add(new Trouble(parts[0], numbers[0], numbers[1], numbers[2], numbers[3]));
      }
    }
    return new Script(dials, troubles);
  }

  /// How `dial` stands.
  public int get(Dial dial) {
    return dials.getOrDefault(dial.id(), dial.usual());
  }

  /// The same with `dial` at `value`.
  public Script with(Dial dial, int value) {
    SortedMap<String, Integer> others = new TreeMap<>(dials);
    others.put(dial.id(), value);
    return new Script(others, troubles);
  }

  /// The same with one more trouble.
  public Script with(Trouble trouble) {
    return new Script(dials, Stream.concat(troubles.stream(), Stream.of(trouble)).toList());
  }

  /// How hard the worst trouble of `kind` strikes `target` at a time; 0 where none does.
  public int amount(Trouble.Kind kind, int target, long atMicros) {
    return affliction(kind, target).amountAt(atMicros);
  }

  /// The same for whoever asks at many times.
  public Affliction affliction(Trouble.Kind kind, int target) {
    return new Affliction(troubles, kind, target);
  }

  /// What [#read] reads.
  public String text() {
    return operations().stream().map(Operation::what).collect(Collectors.joining("_"));
  }

  /// Each word as an operation, which is what the kernel keeps, and leaves out of a failing run.
  List<Operation> operations() {
    List<Operation> operations = new ArrayList<>();
    dials.forEach((id, value) -> operations.add(new Operation(0, 0, id + "." + value)));
    troubles.forEach(it -> operations.add(new Operation(it.fromMicros(), 0, it.word())));
    return operations;
  }
}
