import dev.faultline.api.*;
import dev.faultline.engine.remote.api.*;
import java.util.*;

/// Model-written. As in Birrell and Nelson (1984), a client makes one call at a time and queues the
/// others, so the server stores only the last reply for each client. It relies on the promise that
/// each client counts its ids from 1.
public class MyCall implements RemoteCall {

  private final ArrayDeque<Request> line = new ArrayDeque<>();
  private final TreeMap<NodeId, Reply> last = new TreeMap<>();

  @Override
  public void onCall(Request request, ClientContext context) {
    line.addLast(request);
    if (line.size() == 1) {
      ask(context);
    }
  }

  private void ask(ClientContext context) {
    context.send(context.server(), line.getFirst());
    context.setTimer(7_000, line.getFirst());
  }

  @Override
  public void onTimer(Payload tag, ClientContext context) {
    if (!line.isEmpty() && line.getFirst().equals(tag)) {
      ask(context);
    }
  }

  @Override
  public void onRequest(NodeId client, Request request, ServerContext context) {
    Reply reply = last.get(client);
    if (reply == null || reply.id() < request.id()) {
      reply = context.execute(request);
      last.put(client, reply);
    }
    if (reply.id() == request.id()) {
      context.send(client, reply);
    }
  }

  @Override
  public void onReply(Reply reply, ClientContext context) {
    if (!line.isEmpty() && line.getFirst().id() == reply.id()) {
      line.removeFirst();
      context.complete(reply);
      if (!line.isEmpty()) {
        ask(context);
      }
    }
  }
}
