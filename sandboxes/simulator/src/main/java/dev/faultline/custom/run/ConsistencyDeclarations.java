package dev.faultline.custom.run;

import dev.faultline.api.Payload;
import dev.faultline.custom.spec.ExerciseBuilder;
import dev.faultline.custom.spec.History;
import dev.faultline.custom.spec.Isolation;
import dev.faultline.custom.spec.Model;
import dev.faultline.custom.spec.Nodes;
import dev.faultline.custom.spec.ObservedMessage;
import dev.faultline.custom.spec.Transaction;
import dev.faultline.sim.Property;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// The part of a [SpecDefinition] that declares the checks of consistency and of messages.
abstract class ConsistencyDeclarations implements ExerciseBuilder {
  abstract SpecDefinition definition();

  @Override
  public <O extends Payload, S> void linearizable(
      String id,
      Class<O> type,
      S initial,
      BiFunction<S, O, S> next,
      BiFunction<S, O, Payload> result) {
    linearizable(id, type, _ -> "", initial, next, result);
  }

  @Override
  public <O extends Payload, S> void linearizable(
      String id,
      Class<O> type,
      Function<O, ?> key,
      S initial,
      BiFunction<S, O, S> next,
      BiFunction<S, O, Payload> result) {
    var model = new OnlineLinearizabilityCheck.SequentialModel<>(type, key, initial, next, result);
    definition().addSafety(id, new OnlineLinearizabilityCheck<>(id, model, definition().caller));
  }

  @Override
  public <O extends Payload> Model register(
      String id, Class<O> type, Function<O, ?> key, Object initial) {
    Objects.requireNonNull(initial);
    return new UniqueValueCheck<>(
        definition(), id, type, key, () -> new UniqueValueRegister(initial));
  }

  @Override
  public <O extends Payload> Model causal(
      String id, Class<O> type, Function<O, ?> key, Object initial) {
    Objects.requireNonNull(initial);
    CausalOrder order = new CausalOrder(definition());
    definition().addSafety(id, (event, _) -> order.onEvent(event));
    return new UniqueValueCheck<>(definition(), id, type, key, () -> order.newRegister(initial));
  }

  @Override
  public <O extends Payload> Model appendList(String id, Class<O> type, Function<O, ?> key) {
    return new UniqueValueCheck<>(definition(), id, type, key, UniqueValueList::new);
  }

  @Override
  public <O extends Payload> Model set(String id, Class<O> type, Function<O, ?> key) {
    return new UniqueValueCheck<>(definition(), id, type, key, UniqueValueSet::new);
  }

  @Override
  public <O extends Payload> Model queue(
      String id, Class<O> type, Function<O, ?> key, Object empty) {
    Objects.requireNonNull(empty);
    return new UniqueValueCheck<>(definition(), id, type, key, () -> new UniqueValueQueue(empty));
  }

  @Override
  public <O extends Payload, R extends Payload> void isolation(
      String id,
      Isolation level,
      Class<O> type,
      BiConsumer<O, Transaction> statements,
      Class<R> commit,
      Function<R, List<? extends List<?>>> reads) {
    var mapping = new IsolationCheck.Mapping<>(type, statements, commit, reads);
    definition().addSafety(id, new IsolationCheck<>(id, level, mapping));
  }

  @Override
  public <T extends Payload> void onSend(
      String id, Class<T> type, BiConsumer<ObservedMessage<T>, History> check) {
    Property property = definition().property(id, Property.Kind.SAFETY);
    definition().messages.add(property, type, /* isDelivery= */ false, check);
  }

  @Override
  public <T extends Payload> void onDelivery(
      String id, Class<T> type, BiConsumer<ObservedMessage<T>, History> check) {
    Property property = definition().property(id, Property.Kind.SAFETY);
    definition().messages.add(property, type, /* isDelivery= */ true, check);
  }

  @Override
  public <T extends Payload> void agreement(
      String id, Nodes group, Class<T> type, Function<T, ?> key) {
    definition().addSafety(id, OutputChecks.agreement(group, type, key));
  }

  @Override
  public <T extends Payload> void increasing(
      String id, Nodes group, Class<T> type, ToLongFunction<T> position) {
    definition().addSafety(id, OutputChecks.increasing(group, type, position));
  }
}
