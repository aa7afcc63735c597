engine: remote
role: call
class: MyCall
difficulty: easy
title:
  zh: 一台咖啡机
  en: One coffee machine
task:
  zh: |
    实现一次远程调用的客户端和服务端：`MyCall implements RemoteCall`。客户端（手机）向服务端（咖啡机）点咖啡。

    每个节点各有一个 `MyCall` 对象，字段互不可见。节点不会崩溃，但网络会出故障。网络正常时，消息在 2 毫秒内送达。API 中的时间单位是微秒。
  en: |
    Implement the client and the server of a remote call: `MyCall implements RemoteCall`. The clients (phones) order coffee from the server (the coffee machine).

    Each node has its own `MyCall` object, so nodes share no fields. Nodes never crash, but the network can fail. On a healthy network a message arrives within 2 ms. Times in the API are in microseconds.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 发送请求, en: Send the request }
    task:
      zh: |
        有人点单时，客户端的 `onCall` 被调用，你要把请求发给 `context.server()`。其余部分起始代码已经写好：`onRequest` 用 `context.execute` 做一杯咖啡并收费，`onReply` 用 `context.complete` 完成调用。
      en: |
        When a customer orders, `onCall` runs on the client. Send the request to `context.server()`. The starter does the rest: `onRequest` makes and charges for a cup with `context.execute`, and `onReply` finishes the call with `context.complete`.
    rules:
      - property: answered
        zh: 客户端必须完成每一次调用。
        en: The client must complete every call.
      - property: validity
        message: broken.requested-unasked
        zh: 请求必须原样发送，保留它的 `id`。
        en: The client must send each request unchanged, with its original `id`.
      - property: validity
        message: broken.replied-unasked
        zh: 服务端必须把响应发给发起该请求的客户端。
        en: The server must send each reply to the client that made the request.
      - property: right-reply
        zh: 完成调用时，必须使用 `context.execute` 为这个请求返回的响应。
        en: A call must be completed with the reply that `context.execute` returned for its request.
    hints:
      - zh: |
          只需在 `onCall` 里加一行：`context.send(context.server(), request);`
        en: |
          Add one line to `onCall`: `context.send(context.server(), request);`
    solution: Stage1
    families:
      - { id: calm, visible: 3, hidden: 17, points: 20 }
  - title: { zh: 重试丢失的请求, en: Retry lost requests }
    task:
      zh: |
        请求可能丢失，故障最终会停止。用 `context.setTimer` 设置定时器，到期时 `onTimer` 被调用。
      en: |
        Requests can now be lost, until the faults eventually stop. Set a timer with `context.setTimer`; `onTimer` runs when it expires.
    rules:
      - property: answered
        zh: 故障停止后 500 毫秒内，所有调用都必须完成。积压较多的客户端可以更晚，但每 10 毫秒至少要完成一次调用。
        en: Every call must be completed within 500 ms after the faults stop. A client with many calls pending may take longer, provided that it completes one every 10 ms.
      - property: few-messages
        message: broken.messages
        zh: 两次重试之间要等待，10 毫秒就够了。每次调用最多使用 200 条消息，请求和响应都算。故障越久，上限越高：持续 600 毫秒是 400 条，持续 900 毫秒是 600 条，依此类推。
        en: Wait between retries; 10 ms is enough. Each call has a budget of 200 messages, counting requests and replies. Long faults raise the budget, to 400 if they last 600 ms, to 600 if they last 900 ms, and so on.
      - property: few-messages
        message: broken.messages.vain
        zh: 调用完成后，客户端必须停止重试。
        en: The client must stop retrying a call once it is completed.
    hints:
      - zh: |
          每次发送请求时都设一个定时器：`context.setTimer(10_000, request)`。10 毫秒后，`onTimer` 会收到这个 `request`。
        en: |
          Set a timer whenever you send a request: `context.setTimer(10_000, request)`. After 10 ms, `onTimer` receives that `request` as its tag.
      - zh: |
          把未完成调用的 `id` 放进 `Set<Integer> waiting`，收到响应时移除。

          ```java
          if (tag instanceof Request request && waiting.contains(request.id())) { … }
          ```

          重试也可能丢失，所以重发同一个 `request` 之后要再设定时器。
        en: |
          Keep the ids of unfinished calls in a `Set<Integer> waiting`, and remove an id when its reply arrives.

          ```java
          if (tag instanceof Request request && waiting.contains(request.id())) { … }
          ```

          A retry can be lost too, so resend the same `request` and set the timer again.
    solution: Stage2
    families:
      - { id: request-lost, visible: 3, hidden: 97, points: 20 }
  - title: { zh: 请求去重, en: Deduplicate requests }
    task:
      zh: |
        响应也可能丢失，消息还可能延迟很久。因此同一个请求或响应可能到达多次。
      en: |
        Replies can now be lost too, and any message can be delayed. The same request or reply may therefore arrive several times.
    rules:
      - property: executed-once
        zh: 每个请求在服务端最多执行一次。
        en: The server must execute each request at most once.
      - property: completed-once
        zh: 每次调用在客户端最多完成一次。
        en: The client must complete each call at most once.
    hints:
      - zh: |
          客户端重试，是因为它没有收到响应，所以服务端不能忽略重复的请求。把每个响应存进 `Map`，遇到重复的请求就重发存下的响应。
        en: |
          The client retries because it has no reply, so the server cannot ignore a duplicate. Store each reply in a `Map`, and resend the stored reply for a duplicate request.
      - zh: |
          响应也会重复。只有 `waiting.remove(reply.id())` 返回 `true` 时才调用 `complete`。
        en: |
          Replies can be duplicated too. Call `complete` only if `waiting.remove(reply.id())` returns `true`.
    solution: Stage3
    families:
      - { id: reply-lost, visible: 3, hidden: 97, points: 20 }
      - { id: late, visible: 3, hidden: 97, points: 15 }
  - title: { zh: 多个客户端, en: Several clients }
    task:
      zh: |
        多个客户端同时发起调用，各自从 1 开始给请求编号。消息会丢失、重复、延迟和乱序。
      en: |
        Several clients now call concurrently, and each numbers its requests from 1. Messages are lost, duplicated, delayed and reordered.
    rules:
      - property: right-reply
        zh: 即使请求的 `id` 相同，每个客户端也必须得到自己那个请求的响应。
        en: Each client must receive the reply to its own request, even if another client uses the same `id`.
    hints:
      - zh: |
          手机 1 和手机 2 都有编号为 1 的请求。服务端要靠什么区分它们？
        en: |
          Both Phone 1 and Phone 2 have a request with id 1. What else does the server know that tells them apart?
      - zh: |
          用客户端和 `id` 一起作为键：

          ```java
          record Key(NodeId client, int id) {}
          private final Map<Key, Reply> replies = new HashMap<>();
          ```
        en: |
          Key the stored replies by client and id:

          ```java
          record Key(NodeId client, int id) {}
          private final Map<Key, Reply> replies = new HashMap<>();
          ```
    solution: Reference
    families:
      - { id: clients, visible: 2, hidden: 48, points: 10 }
      - { id: lossy, visible: 3, hidden: 97, points: 15 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的故障，一次故障可能持续几分钟。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults, and an outage can last minutes.
    hints:
      - zh: |
          检查代码里的固定上限：客户端是否重试几次就放弃？服务端是否过一段时间就删除存下的响应？
        en: |
          Look for fixed limits in your code. Does the client stop after a number of retries? Does the server discard stored replies after some time?
    solution: Reference
    families:
      - { id: storm, adversary: 400000, points: 25 }
wrong:
  DoesNothing: { breaks: answered, stage: 1 }
  # Believes that what is sent arrives.
  AsksOnce:
    breaks: answered
    stage: 2
    edit: |
      -   ask(request, context);
      - }
      - @Override
      - public void onTimer(Payload tag, ClientContext context) {
      -   if (tag instanceof Request request && waiting.contains(request.id())) {
      -     ask(request, context);
      -   }
      +   context.send(context.server(), request);

      -   private void ask(Request request, ClientContext context) {
      -     context.send(context.server(), request);
      -     context.setTimer(10_000, request);
        }
      - }
  # Sets its timer once: the second try may be lost as well.
  AsksTwice:
    breaks: answered
    stage: 2
    edit: |
      if (tag instanceof Request request && waiting.contains(request.id())) {
      -   ask(request, context);
      +   context.send(context.server(), request);
  # Takes five lost requests for a server that is dead.
  GivesUpAfterFive:
    breaks: answered
    stage: 2
    edit: |
      record Key(NodeId client, int id) {}
      + record Retry(Request request, int tries) implements Payload {}

      waiting.add(request.id());
      - ask(request, context);
      + ask(request, 1, context);

      - if (tag instanceof Request request && waiting.contains(request.id())) {
      -   ask(request, context);
      + if (tag instanceof Retry retry && waiting.contains(retry.request().id()) && retry.tries() < 5) {
      +   ask(retry.request(), retry.tries() + 1, context);

      - private void ask(Request request, ClientContext context) {
      + private void ask(Request request, int tries, ClientContext context) {
          context.send(context.server(), request);
      -   context.setTimer(10_000, request);
      +   context.setTimer(10_000, new Retry(request, tries));
  # The client knows only the call that came last; those before it are not asked for again.
  RemembersOneCall:
    breaks: answered
    stage: 4
    edit: |
      - private final Set<Integer> waiting = new HashSet<>();
      + private int waiting;
      + private final Set<Integer> completed = new HashSet<>();

      - waiting.add(request.id());
      + waiting = request.id();

      - if (tag instanceof Request request && waiting.contains(request.id())) {
      + if (tag instanceof Request request && waiting == request.id()) {

      - if (waiting.remove(reply.id())) {
      + if (waiting == reply.id()) {
      +   waiting = 0;
      + }
      + if (completed.add(reply.id())) {
  # Takes a request below the highest for a repeat, though it may only have been overtaken.
  CountsUpwards:
    breaks: answered
    stage: 4
    edit: |
      - /** A call: clients number theirs each for itself. */
      - record Key(NodeId client, int id) {}
      private final Set<Integer> waiting = new HashSet<>();
      - private final Map<Key, Reply> replies = new HashMap<>();
      + private final Map<NodeId, Map<Integer, Reply>> replies = new HashMap<>();
      + private final Map<NodeId, Integer> highest = new HashMap<>();

      - Key key = new Key(client, request.id());
      - if (!replies.containsKey(key)) {
      -   replies.put(key, context.execute(request));
      + Map<Integer, Reply> known = replies.computeIfAbsent(client, c -> new HashMap<>());
      + if (request.id() > highest.getOrDefault(client, 0)) {
      +   highest.put(client, request.id());
      +   known.put(request.id(), context.execute(request));
      }
      - context.send(client, replies.get(key));
      + if (known.containsKey(request.id())) {
      +   context.send(client, known.get(request.id()));
      + }
  # Does it once, and says so once.
  IgnoresRepeats:
    breaks: answered
    stage: 3
    edit: |
      - private final Map<Key, Reply> replies = new HashMap<>();
      + private final Set<Key> done = new HashSet<>();

      - Key key = new Key(client, request.id());
      - if (!replies.containsKey(key)) {
      -   replies.put(key, context.execute(request));
      + if (done.add(new Key(client, request.id()))) {
      +   context.send(client, context.execute(request));
      }
      - context.send(client, replies.get(key));
  # Every try is a request of its own to the server.
  AsksUnderANewNumber:
    breaks: validity
    stage: 2
    edit: |
      - if (tag instanceof Request request && waiting.contains(request.id())) {
      -   ask(request, context);
      + if (tag instanceof Request request && waiting.contains(request.id() % 1000)) {
      +   ask(new Request(request.id() + 1000, request.order()), context);

      - if (waiting.remove(reply.id())) {
      -   context.complete(reply);
      + int id = reply.id() % 1000;
      + if (waiting.remove(id)) {
      +   context.complete(new Reply(id, reply.result()));
  # At least once: each copy of a request makes a cup.
  MakesEveryCopy:
    breaks: executed-once
    stage: 3
    edit: |
      - /** A call: clients number theirs each for itself. */
      - record Key(NodeId client, int id) {}
      private final Set<Integer> waiting = new HashSet<>();
      - private final Map<Key, Reply> replies = new HashMap<>();

      - Key key = new Key(client, request.id());
      - if (!replies.containsKey(key)) {
      -   replies.put(key, context.execute(request));
      - }
      - context.send(client, replies.get(key));
      + context.send(client, context.execute(request));
  # A request from before the last one counts as new.
  RemembersTheLastRequest:
    breaks: executed-once
    stage: 4
    edit: |
      - /** A call: clients number theirs each for itself. */
      - record Key(NodeId client, int id) {}
      private final Set<Integer> waiting = new HashSet<>();
      - private final Map<Key, Reply> replies = new HashMap<>();
      + private final Map<NodeId, Reply> last = new HashMap<>();

      - Key key = new Key(client, request.id());
      - if (!replies.containsKey(key)) {
      -   replies.put(key, context.execute(request));
      + Reply reply = last.get(client);
      + if (reply == null || reply.id() != request.id()) {
      +   reply = context.execute(request);
      +   last.put(client, reply);
      }
      - context.send(client, replies.get(key));
      + context.send(client, reply);
  # Keeps replies for 50 ms, and then takes a late copy for a new request.
  ForgetsAfterFiftyMillis:
    breaks: executed-once
    stage: 3
    edit: |
      record Key(NodeId client, int id) {}
      + record Kept(Reply reply, long sinceMicros) {}

      - private final Map<Key, Reply> replies = new HashMap<>();
      + private final Map<Key, Kept> kept = new HashMap<>();

      + kept.values().removeIf(old -> context.nowMicros() - old.sinceMicros() > 50_000);
        Key key = new Key(client, request.id());
      - if (!replies.containsKey(key)) {
      -   replies.put(key, context.execute(request));
      + if (!kept.containsKey(key)) {
      +   kept.put(key, new Kept(context.execute(request), context.nowMicros()));
        }
      - context.send(client, replies.get(key));
      + context.send(client, kept.get(key).reply());
  # Knows that it has done it, and no longer what came of it.
  AnswersRepeatsWithoutTheResult:
    breaks: right-reply
    stage: 3
    edit: |
      - private final Map<Key, Reply> replies = new HashMap<>();
      + private final Set<Key> done = new HashSet<>();

      - Key key = new Key(client, request.id());
      - if (!replies.containsKey(key)) {
      -   replies.put(key, context.execute(request));
      + if (done.add(new Key(client, request.id()))) {
      +   context.send(client, context.execute(request));
      + } else {
      +   context.send(client, new Reply(request.id(), "already made"));
      }
      - context.send(client, replies.get(key));
  # Every client counts from 1: the second one gets what the first one ordered.
  RemembersByNumberAlone:
    breaks: right-reply
    stage: 4
    edit: |
      - /** A call: clients number theirs each for itself. */
      - record Key(NodeId client, int id) {}
      private final Set<Integer> waiting = new HashSet<>();
      - private final Map<Key, Reply> replies = new HashMap<>();
      + private final Map<Integer, Reply> replies = new HashMap<>();

      - Key key = new Key(client, request.id());
      - if (!replies.containsKey(key)) {
      -   replies.put(key, context.execute(request));
      + if (!replies.containsKey(request.id())) {
      +   replies.put(request.id(), context.execute(request));
      }
      - context.send(client, replies.get(key));
      + context.send(client, replies.get(request.id()));
  # Tells people that it is done before anybody has heard of it.
  InventsAReply:
    breaks: right-reply
    stage: 1
    edit: |
      public void onCall(Request request, ClientContext context) {
      +   context.complete(new Reply(request.id(), request.order() + " #1"));

      - if (waiting.remove(reply.id())) {
      -   context.complete(reply);
      - }
      + waiting.remove(reply.id());
  # Takes every copy of a reply for news.
  CompletesEveryReply:
    breaks: completed-once
    stage: 3
    edit: |
      - if (waiting.remove(reply.id())) {
      + waiting.remove(reply.id());
        context.complete(reply);
      - }
  # Asks again every 50 microseconds, while the first request is still on its way.
  Floods:
    breaks: few-messages
    stage: 2
    edit: |
      - context.setTimer(10_000, request);
      + context.setTimer(50, request);
  # Goes on asking when it has long been answered.
  NeverStops:
    breaks: few-messages
    stage: 2
    edit: |
      - private final Set<Integer> waiting = new HashSet<>();
      + private final Set<Integer> completed = new HashSet<>();

      - waiting.add(request.id());

      - if (tag instanceof Request request && waiting.contains(request.id())) {
      + if (tag instanceof Request request) {

      - if (waiting.remove(reply.id())) {
      + if (completed.add(reply.id())) {
right: [Backoff, TablePerClient, OneTimerForAll, Patient, BirrellNelson]
