import api.ShardServer;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.custom.api.Call;
import dev.faultline.custom.api.NodeContext;
import java.util.Map;
import java.util.TreeMap;

/** Moves the deduplication table with the shard. Assumes that no message is late. */
public class MyServer implements ShardServer {

  /** A client's latest write and its result. */
  record Last(int number, int count) implements Payload {}

  record State(int epoch, boolean serving, int count, Map<NodeId, Last> last) implements Payload {}

  record Install(Shard shard, int epoch, int count, Map<NodeId, Last> last) implements Payload {}

  private final Map<Shard, State> shards = new TreeMap<>();

  @Override
  public void start(NodeContext context) {
    boolean first = context.self().equals(context.nodes("server").getFirst());
    for (Shard shard : Shard.values()) {
      State initial = new State(0, first, 0, Map.of());
      shards.put(shard, initial);
      show(shard, context);
    }
  }

  @Override
  public void onRequest(Call call, Payload operation, NodeContext context) {
    State state = shards.get(((Read) operation).shard());
    context.reply(call, state.serving() ? new Count(state.count()) : new NotOwner());
  }

  @Override
  public void onMessage(NodeId from, Payload message, NodeContext context) {
    if (message instanceof Write write && shards.get(write.shard()).serving()) {
      write(write.shard(), write.call(), context);
    } else if (message instanceof Move move && move.source().equals(context.self())) {
      handOver(move.shard(), move.epoch(), move.target(), context);
    } else if (message instanceof Install(Shard shard, int epoch, int count, var last)) {
      if (!shards.get(shard).serving()) {
        save(shard, new State(epoch, true, count, last), context);
      }
      context.send(context.nodes("router").getFirst(), new Moved(shard, epoch));
    }
  }

  private void write(Shard shard, Call call, NodeContext context) {
    State state = shards.get(shard);
    Last previous = state.last().getOrDefault(call.client(), new Last(0, 0));
    if (call.number() == previous.number()) {
      context.reply(call, new Count(previous.count()));
    } else if (call.number() > previous.number()) {
      int count = state.count() + 1;
      Map<NodeId, Last> last = new TreeMap<>(state.last());
      last.put(call.client(), new Last(call.number(), count));
      save(shard, new State(state.epoch(), state.serving(), count, last), context);
      context.reply(call, new Count(count));
    }
  }

  private void handOver(Shard shard, int epoch, NodeId target, NodeContext context) {
    State state = shards.get(shard);
    save(shard, new State(epoch, false, state.count(), state.last()), context);
    context.send(target, new Install(shard, epoch, state.count(), state.last()));
  }

  private void save(Shard shard, State state, NodeContext context) {
    shards.put(shard, state);
    show(shard, context);
  }

  private void show(Shard shard, NodeContext context) {
    State state = shards.get(shard);
    if (state.serving() || state.epoch() > 0) {
      String count = state.serving() ? "" + state.count() : state.count() + " (frozen)";
      context.show(shard == Shard.A ? "a" : "b", count);
    }
  }
}
