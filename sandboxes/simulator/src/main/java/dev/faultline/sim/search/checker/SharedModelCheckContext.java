package dev.faultline.sim.search.checker;

import dev.faultline.api.Payload;
import dev.faultline.sim.NodeSpec;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.search.ModelCheckFaultModel;
import dev.faultline.sim.search.ModelCheckLimits;
import dev.faultline.sim.search.ModelCheckResult;
import dev.faultline.sim.search.ModelCheckSpec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state that all node contexts of one search share: the nodes, the message and timer numbers,
/// and what the programs under test have spent and requested.
final class SharedModelCheckContext {

  private final List<NodeSpec> specs;
  private final ModelCheckFaultModel faultModel;
  private final ObjectStateEncoder encoder = new ObjectStateEncoder();
  private final MessageInternTable messages;
  private final TimerInternTable timers;
  private final List<MessageInternTable.Message> requests = new ArrayList<>();
  private final ModelCheckMemoryBudget memoryBudget;
  private final ModelCheckStepBudget stepBudget;
  private ModelCheckResult.@Nullable Bound unmodelled;
  private String unmodelledBy = "";
  private boolean callUsedUnmodelled;
  private @Nullable UnsearchableProgramException refused;

  SharedModelCheckContext(ModelCheckSpec model, ModelCheckLimits limits) {
    memoryBudget = new ModelCheckMemoryBudget(limits.words());
    stepBudget = new ModelCheckStepBudget(limits.steps());
    specs = List.copyOf(model.nodes());
    faultModel = model.rules();
    messages = new MessageInternTable(encoder, specs.size());
    for (ModelCheckSpec.Request request : model.requests()) {
      requests.add(messages.message(request.node(), request.node(), request.payload()));
    }
    timers = new TimerInternTable(encoder, faultModel.timers());
  }

  int nodeCount() {
    return specs.size();
  }

  NodeSpec spec(int node) {
    return specs.get(node);
  }

  /// The sorted ids of the client requests to `node`.
  int[] requests(int node) {
    return requests.stream()
        .filter(request -> request.to() == node)
        .mapToInt(MessageInternTable.Message::id)
        .sorted()
        .toArray();
  }

  ModelCheckFaultModel faultModel() {
    return faultModel;
  }

  ObjectStateEncoder encoder() {
    return encoder;
  }

  MessageInternTable messages() {
    return messages;
  }

  TimerInternTable timers() {
    return timers;
  }

  ModelCheckMemoryBudget memoryBudget() {
    return memoryBudget;
  }

  ModelCheckStepBudget stepBudget() {
    return stepBudget;
  }

  /// A callback begins.
  void beginCall() {
    callUsedUnmodelled = false;
    refused = null;
  }

  /// The encoded size, in words, of a value that a program passes in.
  int size(Payload value) {
    try {
      encoder.begin();
      encoder.value(value);
      return encoder.size();
    } catch (UnsearchableProgramException e) {
      // Saved, because the program may catch the exception.
      refused = e;
      throw e;
    }
  }

  /// Why the last callback cannot be checked, or null.
  @Nullable UnsearchableProgramException refused() {
    return refused;
  }

  void charge(NodeSpec spec, int cost) {
    if (spec.underTest()) {
      Meter.tick(cost);
    }
  }

  /// Records that a program used a feature that is not modelled.
  void unmodelled(NodeSpec node, ModelCheckResult.Bound bound) {
    if (node.underTest()) {
      callUsedUnmodelled = true;
      if (unmodelled == null) {
        unmodelled = bound;
        unmodelledBy = node.name();
      }
    }
  }

  /// Whether the program under test used such a feature in the last callback.
  boolean callUsedUnmodelled() {
    return callUsedUnmodelled;
  }

  /// The first such feature that a program under test used, or null.
  ModelCheckResult.@Nullable Bound unmodelled() {
    return unmodelled;
  }

  /// The name of the node that used it.
  String unmodelledBy() {
    return unmodelledBy;
  }
}
