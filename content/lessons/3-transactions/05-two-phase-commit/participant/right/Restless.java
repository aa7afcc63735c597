import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.engine.commit.api.Ack;
import dev.faultline.engine.commit.api.Decided;
import dev.faultline.engine.commit.api.Decision;
import dev.faultline.engine.commit.api.Inquiry;
import dev.faultline.engine.commit.api.Participant;
import dev.faultline.engine.commit.api.ParticipantContext;
import dev.faultline.engine.commit.api.Prepare;
import dev.faultline.engine.commit.api.Vote;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Model-written. While in doubt it asks the coordinator and all other participants every 3 ms, so
/// a slow network holds thousands of its messages. After a restart it repeats its decisions.
public class MyParticipant implements Participant {

  private record Promised(int transaction, List<NodeId> participants) implements Payload {}

  private record Outcome(int transaction, Decision decision) implements Payload {}

  private record Ask(int transaction) implements Payload {}

  private final Map<Integer, List<NodeId>> others = new HashMap<>();

  private static final NodeId COORDINATOR = new NodeId(0);

  private final Map<Integer, Boolean> votes = new HashMap<>();
  private final Map<Integer, Decision> outcomes = new HashMap<>();

  @Override
  public void start(ParticipantContext context) {
    for (Payload entry : context.disk().log()) {
      if (entry instanceof Promised promised) {
        votes.put(promised.transaction(), true);
        others.put(promised.transaction(), promised.participants());
      } else if (entry instanceof Outcome outcome) {
        outcomes.put(outcome.transaction(), outcome.decision());
      }
    }
    outcomes.forEach(context::decide);
    for (int transaction : votes.keySet()) {
      ask(transaction, context);
    }
  }

  @Override
  public void onPrepare(NodeId coordinator, Prepare prepare, ParticipantContext context) {
    int transaction = prepare.transaction();
    others.put(transaction, prepare.participants());
    if (!votes.containsKey(transaction)) {
      boolean yes = context.canCommit(transaction);
      votes.put(transaction, yes);
      if (yes) {
        context.disk().append(new Promised(transaction, prepare.participants()));
        context.disk().sync();
        context.setTimer(3_000, new Ask(transaction));
      } else {
        context.decide(transaction, Decision.ABORT);
      }
    }
    context.send(coordinator, new Vote(transaction, votes.get(transaction)));
  }

  private void ask(int transaction, ParticipantContext context) {
    if (votes.getOrDefault(transaction, false) && !outcomes.containsKey(transaction)) {
      context.send(COORDINATOR, new Inquiry(transaction));
      for (NodeId other : others.get(transaction)) {
        if (!other.equals(context.self())) {
          context.send(other, new Inquiry(transaction));
        }
      }
      context.setTimer(3_000, new Ask(transaction));
    }
  }

  @Override
  public void onInquiry(NodeId participant, Inquiry inquiry, ParticipantContext context) {
    Decision decision = outcomes.get(inquiry.transaction());
    if (decision != null) {
      context.send(participant, new Decided(inquiry.transaction(), decision));
    }
  }

  @Override
  public void onTimer(Payload tag, ParticipantContext context) {
    ask(((Ask) tag).transaction(), context);
  }

  @Override
  public void onDecided(NodeId from, Decided decided, ParticipantContext context) {
    int transaction = decided.transaction();
    if (!outcomes.containsKey(transaction)) {
      context.disk().append(new Outcome(transaction, decided.decision()));
      context.disk().sync();
      outcomes.put(transaction, decided.decision());
      context.decide(transaction, decided.decision());
    }
    context.send(COORDINATOR, new Ack(transaction));
  }
}
