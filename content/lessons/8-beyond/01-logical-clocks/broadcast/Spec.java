import api.CausalBroadcast.*;
import dev.faultline.api.*;
import dev.faultline.custom.api.*;
import dev.faultline.custom.spec.*;
import java.time.Duration;
import java.util.*;

public class Spec implements Specification {
  private static final List<String> TEXTS = List.of("hello", "thanks", "agreed");

  /// Each site delivers another's posts in order, so a count per site describes its dependencies.
  private record Original(Event<Post> post, int[] dependencies) {}

  private final Map<Call, Original> posts = new LinkedHashMap<>();
  private final Map<Call, Long> timestamps = new HashMap<>();
  private final Map<Integer, Call> idsByEvent = new HashMap<>();
  private final int[] written = new int[3];
  private final int[][] delivered = new int[3][3];

  @Override
  public void define(ExerciseBuilder exercise) {
    Nodes sites = exercise.learnerNodes("site", 3).emits(Deliver.class);
    Workload users = exercise.localCalls(sites);
    users.send(Post.class, Timestamp.class, random -> new Post(TEXTS.get(random.nextInt(3))));

    exercise.scenario("skewed-clocks").sequential().clockSkew(Duration.ofSeconds(5));
    exercise.scenario("duplicates").sequential().duplication();
    exercise.scenario("reordering").operations(10).delays().duplication();
    exercise.scenario("loss").loss();
    ScenarioBuilder partitions = exercise.scenario("partitions").partitions();
    partitions.loss().delays().duplication();
    // Random partitions rarely outlast a limit on retries.
    partitions.script((script, random) -> {
      if (random.nextBoolean()) {
        script.partition(0, random.nextInt(2_000, 8_000), sites.get(random.nextInt(3)));
      }
    });

    exercise.invariant("local-first", Post.class, (post, _) -> remember(post));
    exercise.invariant("local-first", Timestamp.class, this::checkImmediate);
    exercise.invariant("timestamp-order", Timestamp.class, this::checkTimestamp);
    exercise.invariant("at-most-once", Deliver.class, this::checkNew);
    exercise.invariant("causal-order", Deliver.class, this::checkOrder);
    exercise.completes("delivered");
    exercise.eventually("delivered", history -> sites.all().forEach(it -> checkAll(it, history)));

    conversation(exercise.preset("conversation"), sites);
    conversation(exercise.preset("slow-link"), sites)
        .delay("Update", sites.get(0), sites.get(2), 0, 20);
    conversation(exercise.preset("concurrent"), sites).request(1, sites.get(2), new Post("hello"));
  }

  private static Script conversation(Script script, Nodes sites) {
    script.request(1, sites.get(0), new Post("question"));
    return script.request(10, sites.get(1), new Post("answer"));
  }

  private void remember(Event<Post> post) {
    int site = post.node().index();
    int[] dependencies = delivered[site].clone();
    dependencies[site] = written[site];
    Call id = new Call(post.node(), ++written[site]);
    posts.put(id, new Original(post, dependencies));
    idsByEvent.put(post.index(), id);
  }

  private void checkImmediate(Event<Timestamp> reply, History history) {
    Call id = idsByEvent.get(reply.request().index());
    if (reply.timeMicros() > reply.request().timeMicros() || !hasDelivered(reply.node(), id)) {
      history.fail(
          "Delayed post: %s must be delivered at its own site and then get its reply, both within onRequest."
              .formatted(name(id)),
          "本地帖子被推迟：必须在 onRequest 中先在本站点交付 %s，再返回响应。".formatted(name(id)));
    }
  }

  private void checkTimestamp(Event<Timestamp> reply, History history) {
    Call id = idsByEvent.get(reply.request().index());
    long time = reply.value().value();
    timestamps.put(id, time);
    for (int site = 0; site < 3; site++) {
      Call cause = new Call(new NodeId(site), posts.get(id).dependencies()[site]);
      if (timestamps.containsKey(cause) && timestamps.get(cause) >= time) {
        Object[] facts = {name(id), time, name(cause), timestamps.get(cause)};
        history.fail(
            "Timestamp too low: post %s got %d, but its site had already delivered %s, which has %d."
                .formatted(facts),
            "时间戳过小：帖子 %s 的时间戳是 %d，但它的站点此前已交付 %s，其时间戳是 %d。".formatted(facts));
      }
    }
  }

  private void checkNew(Event<Deliver> event, History history) {
    Call id = event.value().id();
    Object[] facts = {history.name(event.node()), name(id)};
    if (!posts.containsKey(id)
        || !posts.get(id).post().value().text().equals(event.value().text())) {
      history.fail(
          "Unknown post: %s delivered %s, but no post has this id and text.".formatted(facts),
          "未知的帖子：%s 交付了 %s，但没有哪个帖子是这个标识和内容。".formatted(facts));
    } else if (hasDelivered(event.node(), id)) {
      history.fail(
          "Duplicate delivery: %s delivered post %s a second time.".formatted(facts),
          "重复交付：%s 第二次交付了帖子 %s。".formatted(facts));
    }
  }

  private void checkOrder(Event<Deliver> event, History history) {
    Call id = event.value().id();
    for (int site = 0; site < 3; site++) {
      Call cause = new Call(new NodeId(site), posts.get(id).dependencies()[site]);
      if (!hasDelivered(event.node(), cause)) {
        Object[] facts = {history.name(event.node()), name(id), name(cause)};
        history.fail(
            "Causality violation: %s delivered post %s before %s, which its author had already seen."
                .formatted(facts),
            "违反因果顺序：%s 交付了帖子 %s，却还没有交付其作者发帖前已看到的 %s。".formatted(facts));
      }
    }
    delivered[event.node().index()][id.client().index()]++;
  }

  private void checkAll(NodeId site, History history) {
    for (int origin = 0; origin < 3; origin++) {
      Call next = new Call(new NodeId(origin), delivered[site.index()][origin] + 1);
      if (posts.containsKey(next)) {
        Object[] facts = {history.name(site), name(next)};
        history.fail(
            "Missing post: %s has not delivered %s, 1 s after the last fault and the last post."
                .formatted(facts),
            "帖子缺失：故障和发帖都已停止 1 秒，%s 仍未交付 %s。".formatted(facts));
      }
    }
  }

  private boolean hasDelivered(NodeId site, Call id) {
    return id.number() <= delivered[site.index()][id.client().index()];
  }

  private static String name(Call id) {
    return "site" + (id.client().index() + 1) + "#" + id.number();
  }
}
