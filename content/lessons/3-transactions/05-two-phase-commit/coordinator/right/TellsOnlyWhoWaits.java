import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.engine.commit.api.CommitRequest;
import dev.faultline.engine.commit.api.Coordinator;
import dev.faultline.engine.commit.api.Decided;
import dev.faultline.engine.commit.api.Decision;
import dev.faultline.engine.commit.api.Inquiry;
import dev.faultline.engine.commit.api.Prepare;
import dev.faultline.engine.commit.api.Vote;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Model-written. It sends an abort only to participants whose yes vote has arrived. The others
/// learn of it by inquiry, so an abort can take more than two round trips.
public class MyCoordinator implements Coordinator {

  private record Committed(int transaction) implements Payload {}

  private record GiveUp(int transaction) implements Payload {}

  private final Map<Integer, CommitRequest> open = new HashMap<>();
  private final Map<Integer, Set<NodeId>> yes = new HashMap<>();
  private final Set<Integer> committed = new HashSet<>();

  @Override
  public void start(Context context) {
    for (Payload entry : context.disk().log()) {
      if (entry instanceof Committed before) {
        committed.add(before.transaction());
      }
    }
  }

  @Override
  public void onRequest(CommitRequest request, Context context) {
    open.put(request.transaction(), request);
    yes.put(request.transaction(), new HashSet<>());
    for (NodeId participant : request.participants()) {
      context.send(participant, new Prepare(request.transaction(), request.participants()));
    }
    context.setTimer(50_000, new GiveUp(request.transaction()));
  }

  @Override
  public void onVote(NodeId participant, Vote vote, Context context) {
    CommitRequest request = open.get(vote.transaction());
    if (request == null) {
      return;
    }
    if (!vote.yes()) {
      end(request, Decision.ABORT, context);
      return;
    }
    yes.get(vote.transaction()).add(participant);
    if (yes.get(vote.transaction()).containsAll(request.participants())) {
      context.disk().append(new Committed(vote.transaction()));
      context.disk().sync();
      committed.add(vote.transaction());
      end(request, Decision.COMMIT, context);
    }
  }

  private void end(CommitRequest request, Decision decision, Context context) {
    open.remove(request.transaction());
    for (NodeId participant : request.participants()) {
      if (decision == Decision.COMMIT || yes.get(request.transaction()).contains(participant)) {
        context.send(participant, new Decided(request.transaction(), decision));
      }
    }
  }

  @Override
  public void onTimer(Payload tag, Context context) {
    if (tag instanceof GiveUp late && open.containsKey(late.transaction())) {
      end(open.get(late.transaction()), Decision.ABORT, context);
    }
  }

  @Override
  public void onInquiry(NodeId participant, Inquiry inquiry, Context context) {
    if (!open.containsKey(inquiry.transaction())) {
      Decision decision =
          committed.contains(inquiry.transaction()) ? Decision.COMMIT : Decision.ABORT;
      context.send(participant, new Decided(inquiry.transaction(), decision));
    }
  }
}
