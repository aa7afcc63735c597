package dev.faultline.custom.run;

import dev.faultline.api.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A history of a sequential object whose calls take effect, and whose replies are sent and arrive,
/// at random times.
final class RandomCallHistory {
  sealed interface Op extends Payload {}

  record Put(int value) implements Op {}

  record Get(int from) implements Op {}

  record Answer(List<Integer> values) implements Payload {
    int single() {
      return values.isEmpty() ? 0 : values.getLast();
    }

    String text() {
      return values.stream().map(it -> it + ",").collect(Collectors.joining());
    }
  }

  enum DataType {
    REGISTER,
    REPEATING_REGISTER,
    LIST,
    ECHOING_STRING,
    LOG,
    SET,
    QUEUE;

    List<Integer> next(List<Integer> state, Op op) {
      if (!(op instanceof Put(int value))) {
        return this == QUEUE ? state.stream().skip(1).toList() : state;
      }
      Stream<Integer> longer = Stream.concat(state.stream(), Stream.of(value));
      return switch (this) {
        case REGISTER, REPEATING_REGISTER -> List.of(value);
        case SET -> longer.sorted().toList();
        case LIST, ECHOING_STRING, LOG, QUEUE -> longer.toList();
      };
    }

    Answer result(List<Integer> state, Op op) {
      return new Answer(
          switch (op) {
            case Get(int from) ->
                state.stream().skip(from).limit(this == QUEUE ? 1 : state.size()).toList();
            case Put _ when this == ECHOING_STRING -> next(state, op);
            case Put _ -> this == LOG ? List.of(state.size()) : List.of();
          });
    }
  }

  final List<HistoryEvent<?>> events = new ArrayList<>();

  /// The replies that are sent just before each event.
  final Map<Integer, List<HistoryEvent<?>>> sent = new TreeMap<>();

  private final DataType type;

  /// How the simulated server deviates from a sequential one.
  ///
  /// @param bugRatio how often a call starts from an old state, is forgotten, or is applied twice
  /// @param lateRatio how often a reply is sent only just before it arrives
  record Noise(double bugRatio, double lateRatio) {}

  RandomCallHistory(DataType type, int seed, int clients, int length, Noise noise) {
    this.type = type;
    SplittableRandom random = new SplittableRandom(seed);
    List<List<Integer>> states = new ArrayList<>(List.of(List.of()));
    Map<Integer, HistoryEvent<?>> calls = new TreeMap<>();
    while (events.size() < length) {
      int client = random.nextInt(clients);
      HistoryEvent<?> call = calls.remove(client);
      if (call == null) {
        int value = 1 + (type == DataType.REPEATING_REGISTER ? random.nextInt(2) : events.size());
        events.add(
            event(
                random.nextBoolean()
                    ? new Put(value)
                    : new Get(type == DataType.LOG ? random.nextInt(3) : 0),
                null));
        calls.put(client, events.getLast());
      } else if (random.nextInt(100) == 0) {
        // The call stays pending forever, whether or not it took effect.
      } else if (call.value() instanceof Op op) {
        int bug = random.nextDouble() < noise.bugRatio() ? random.nextInt(4) : -1;
        List<Integer> state =
            bug > 0 ? states.get(random.nextInt(states.size())) : states.getLast();
        if (bug != 1) {
          states.add(type.next(bug == 0 ? type.next(state, op) : state, op));
        }
        HistoryEvent<?> reply = event(type.result(state, op), call);
        calls.put(client, reply);
        if (random.nextDouble() >= noise.lateRatio()) {
          send(reply);
        }
      } else {
        send(call);
        events.add(event(call.value(), call.request()));
      }
    }
  }

  private void send(HistoryEvent<?> reply) {
    sent.computeIfAbsent(events.size(), _ -> new ArrayList<>()).add(reply);
  }

  private HistoryEvent<?> event(Payload value, @Nullable HistoryEvent<?> request) {
    return CheckHarness.event(events.size(), value, request);
  }

  /// By brute force, the index of the first reply that no order explains; -1 if there is none.
  int firstViolation() {
    return IntStream.range(0, events.size())
        .filter(it -> !isLinearizable(events.subList(0, it + 1), List.of()))
        .findFirst()
        .orElse(-1);
  }

  private boolean isLinearizable(List<HistoryEvent<?>> rest, List<Integer> state) {
    return rest.stream().allMatch(HistoryEvent::isRequest)
        || rest.stream()
            .takeWhile(HistoryEvent::isRequest)
            .anyMatch(call -> {
              Op op = (Op) call.value();
              return rest.stream()
                      .filter(it -> call.equals(it.answers()))
                      .allMatch(it -> it.value().equals(type.result(state, op)))
                  && isLinearizable(
                      rest.stream().filter(it -> !it.request().equals(call)).toList(),
                      type.next(state, op));
            });
  }
}
