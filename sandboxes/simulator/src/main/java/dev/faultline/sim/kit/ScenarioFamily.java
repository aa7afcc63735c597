package dev.faultline.sim.kit;

import dev.faultline.sim.Named;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.SeededRandom;
import java.util.function.Function;

/// A family of plans, declared as an enum constant whose name is its id in exercises. Create one
/// with [#of], or implement this interface with an enum: the constant `CRASH_AT_IO` has the id
/// `crash-at-io` in exercises.
public interface ScenarioFamily extends Named {

  /// The family `id`, such as `crash-at-io`, whose plans come from `generator`.
  static ScenarioFamily of(String id, Function<SeededRandom, Plan> generator) {
    record Generated(String name, Function<SeededRandom, Plan> generator)
        implements ScenarioFamily {
      @Override
      public Plan plan(SeededRandom random) {
        return generator.apply(random);
      }
    }
    return new Generated(id, generator);
  }

  /// A family whose generator is an instance method. Each plan gets a new object from `create`, as
  /// in `of("saga-crash", SagaScenarios::new, SagaScenarios::crash)`.
  static <S> ScenarioFamily of(
      String id, Function<SeededRandom, S> create, Function<S, Plan> scenario) {
    return of(id, create.andThen(scenario));
  }

  /// The name of the enum constant, or the id.
  String name();

  @Override
  default String id() {
    return Named.idOf(name());
  }

  /// One plan of the family.
  Plan plan(SeededRandom random);

  /// The plan that `seed` picks.
  default Plan plan(long seed) {
    return plan(SeededRandom.stream(seed, RandomStreamName.of("plan")));
  }
}
