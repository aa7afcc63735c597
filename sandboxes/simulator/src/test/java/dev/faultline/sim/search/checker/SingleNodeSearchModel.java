package dev.faultline.sim.search.checker;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.NodeProgram;
import dev.faultline.api.Payload;
import dev.faultline.sim.NodeSpec;
import dev.faultline.sim.Property;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.search.GlobalState;
import dev.faultline.sim.search.ModelCheckFaultModel;
import dev.faultline.sim.search.ModelCheckInvariant;
import dev.faultline.sim.search.ModelCheckLimits;
import dev.faultline.sim.search.ModelCheckResult;
import dev.faultline.sim.search.ModelCheckSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// A one-node model with numbered client requests, for testing the checker on awkward programs.
final class SingleNodeSearchModel implements ModelCheckSpec {

  private static final Property PROPERTY = new Property("fine", Property.Kind.SAFETY);

  record Query(int value) implements Payload {}

  /// A program that only handles requests.
  interface RequestHandler extends NodeProgram {

    void onRequest(int number, Context context);

    @Override
    default void start(Context context) {
      // Waits for requests.
    }

    @Override
    default void onMessage(NodeId from, Payload message, Context context) {
      if (message instanceof Query(int value)) {
        onRequest(value, context);
      }
    }

    @Override
    default void onTimer(Payload tag, Context context) {
      // Sets no timers.
    }
  }

  private final Supplier<NodeProgram> program;
  private final int requests;
  private ModelCheckFaultModel faultModel = ModelCheckFaultModel.plain();
  private boolean mayCrash = true;
  private Predicate<GlobalState> invariant = state -> true;

  /// @param requests the number of requests, which are numbered from 0
  SingleNodeSearchModel(int requests, Supplier<NodeProgram> program) {
    this.requests = requests;
    this.program = program;
  }

  SingleNodeSearchModel faultModel(ModelCheckFaultModel other) {
    faultModel = other;
    return this;
  }

  SingleNodeSearchModel withoutCrashes() {
    mayCrash = false;
    return this;
  }

  SingleNodeSearchModel holds(Predicate<GlobalState> predicate) {
    invariant = predicate;
    return this;
  }

  ModelCheckResult explore() {
    return new ModelChecker(this, ModelCheckLimits.SMALL.withStates(5_000)).explore();
  }

  @Override
  public List<NodeSpec> nodes() {
    return List.of(new NodeSpec("n", true, program));
  }

  @Override
  public List<Request> requests() {
    List<Request> all = new ArrayList<>();
    for (int i = 0; i < requests; i++) {
      all.add(new Request(0, new Query(i)));
    }
    return all;
  }

  @Override
  public ModelCheckFaultModel rules() {
    return faultModel;
  }

  @Override
  public boolean mayCrash(int node) {
    return mayCrash;
  }

  @Override
  public List<ModelCheckInvariant> invariants() {
    return List.of(
        new ModelCheckInvariant() {

          @Override
          public Property property() {
            return PROPERTY;
          }

          @Override
          public Optional<Sentence> violation(GlobalState state) {
            return invariant.test(state) ? Optional.empty() : Optional.of(Sentence.of("not.fine"));
          }
        });
  }
}
