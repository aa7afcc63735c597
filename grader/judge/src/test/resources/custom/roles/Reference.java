import api.Counter;
import api.Counter.*;
import dev.faultline.api.*;
import dev.faultline.custom.api.*;
import java.util.*;

public class MyCounter implements Counter {
  @Override
  public Node client() {
    return new Client();
  }

  @Override
  public Node server() {
    return new Server();
  }
}

record Request(int number, int amount) implements Payload {}

record Reply(int number, int total) implements Payload {}

class Client implements Node {
  private int number;
  private Call call;

  @Override
  public void onRequest(Call call, Payload operation, NodeContext context) {
    this.call = call;
    System.out.println(context.self() + " calls " + context.nodes("server") + " for " + call);
    onTimer(new Request(number, ((Add) operation).amount()), context);
  }

  @Override
  public void onTimer(Payload tag, NodeContext context) {
    if (((Request) tag).number() == number) {
      context.send(context.nodes("server").getFirst(), tag);
      context.setTimer(50_000, tag);
    }
  }

  @Override
  public void onMessage(NodeId from, Payload message, NodeContext context) {
    if (message instanceof Reply reply && reply.number() == number) {
      number++;
      context.reply(call, new Total(reply.total()));
    }
  }
}

class Server implements Node {
  private final Map<NodeId, Reply> last = new TreeMap<>();
  private int total;

  @Override
  public void onMessage(NodeId from, Payload message, NodeContext context) {
    Request request = (Request) message;
    if (!last.containsKey(from) || last.get(from).number() < request.number()) {
      total += request.amount();
      last.put(from, new Reply(request.number(), total));
    }
    context.send(from, last.get(from));
  }
}
