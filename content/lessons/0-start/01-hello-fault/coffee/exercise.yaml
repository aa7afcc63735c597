engine: remote
role: call
class: MyCall
title:
  zh: 一台咖啡机
  en: One coffee machine
task:
  zh: |
    写出一次远程调用的**两端**：`MyCall implements RemoteCall`。服务端 s0 有一台咖啡机，客户端 c1、c2……各在一处，有人来点单。

    - `onCall`（客户端）：有人点单，要把请求发给 `context.server()`。
    - `onTimer`（客户端）：你设的定时器到点了。
    - `onRequest`（服务端）：请求到了。`context.execute(request)` 每调用一次就做一杯、收一次钱，并给出回复；你把回复发回去。
    - `onReply`（客户端）：回复到了，用 `context.complete(reply)` 交给点单的人。

    每个节点各有自己的一个 `MyCall` 对象，字段就是它的记忆，别的节点看不见。节点不会崩溃，网络会出错。顺利的时候，一条消息最多走 2 毫秒，一来一回最多 4 毫秒；时间的单位是微秒。

    每个人都要拿到自己点的那一杯：只做一杯，只交一次，最迟在网络恢复之后半秒。排队很长的客户端可以更晚，只要它每 10 毫秒至少完成一次调用。一次调用最多用 200 条消息（故障持续得久，就按每 0.3 秒 200 条算），已经拿到的不再去要。请求必须原样发送，保留它的 `id`；服务端只能回复该客户端确实发起过的请求。
  en: |
    Write **both ends** of a remote call: `MyCall implements RemoteCall`. The server, s0, has a coffee machine. The clients, c1, c2 and so on, are where people order.

    - `onCall` (client): somebody orders. Send the request to `context.server()`.
    - `onTimer` (client): a timer that you set has run out.
    - `onRequest` (server): a request is here. Each call of `context.execute(request)` makes a cup, takes the money and returns the reply. Send it back.
    - `onReply` (client): a reply is here. `context.complete(reply)` hands it to whoever ordered.

    Each node has a `MyCall` object of its own; its fields are its memory, and no other node sees them. Nodes never crash, but the network fails. On a good day a message takes at most 2 ms, so there and back takes at most 4. Times are in microseconds.

    Everybody gets the cup they ordered, half a second after the network has recovered at the latest. A client with a long queue gets more time, as long as it completes a call every 10 ms. Each cup is made once and handed over once. One call takes at most 200 messages (in a long outage, 200 for every 0.3 seconds of it), and nobody goes on asking for what they have. Send each request unchanged, with its own `id`. The server may reply only to a request that this client has made.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 会应答, en: Answer }
    families:
      - { id: calm, visible: 3, hidden: 17, points: 20 }
  - title: { zh: 再问一次, en: Ask again }
    families:
      - { id: request-lost, visible: 3, hidden: 97, points: 20 }
  - title: { zh: 但只做一次, en: But do it once }
    families:
      - { id: reply-lost, visible: 3, hidden: 97, points: 20 }
      - { id: late, visible: 3, hidden: 97, points: 15 }
  - title: { zh: 人多的时候, en: With everybody there }
    families:
      - { id: clients, visible: 2, hidden: 48, points: 10 }
      - { id: lossy, visible: 3, hidden: 97, points: 15 }
  - title: { zh: 什么都可能发生, en: Anything goes }
    families:
      - { id: storm, adversary: 400000, points: 25 }
hints:
  - zh: |
      第一步只要一行：在 `onCall` 里写 `context.send(context.server(), request);`。
    en: |
      The first step is one line in `onCall`: `context.send(context.server(), request);`
  - zh: |
      第二步，客户端要知道什么时候该再问。发出请求时设一个定时器，`context.setTimer(10_000, request)`，到点时它会把 `request` 带回来：

      ```java
      if (tag instanceof Request request && …还没有人回复它…) { … }
      ```

      还在等的编号放进一个 `Set<Integer>`，回复到了就拿掉。第二次也可能丢，所以每发一次就再设一次定时器；还有，再问时要发同一个 `request`，不要换编号。
    en: |
      For the second step the client has to know when to ask again. When you send, also set a timer, `context.setTimer(10_000, request)`; when it runs out, it brings `request` back:

      ```java
      if (tag instanceof Request request && …nobody has answered it yet…) { … }
      ```

      Keep the numbers that still wait in a `Set<Integer>`, and take them out when the reply comes. The second try may be lost too, so set a timer with every send. And ask with the same `request`, never under a new number.
  - zh: |
      第三步，服务端要认得出自己做过的请求。但只记“做过”还不够：客户端再来问，正是因为没有收到回复，所以要把**当时的那个回复**再发一遍。用一个 `Map` 把回复都存下来，有就发存着的，没有才 `execute`。

      回复也会到两次：`onReply` 里只有还在等的才 `complete`，`waiting.remove(reply.id())` 恰好会告诉你它在不在。
    en: |
      For the third step the server has to recognise what it has done. But to know *that* it did it is not enough: the client asks again because it has no reply, so send **the reply of that time** once more. Keep all replies in a `Map`; execute only what is not in it.

      A reply may come twice as well. Complete a call only while it waits: `waiting.remove(reply.id())` tells you just that.
  - zh: |
      第四步：c1 和 c2 都有自己的请求 1。给存回复的表换一个键：

      ```java
      record Key(NodeId client, int id) {}
      private final Map<Key, Reply> replies = new HashMap<>();

      public void onRequest(NodeId client, Request request, ServerContext context) {
        Key key = new Key(client, request.id());
        if (!replies.containsKey(key)) {
          replies.put(key, context.execute(request));
        }
        context.send(client, replies.get(key));
      }
      ```
    en: |
      The fourth step: c1 and c2 both have a request 1. Give the table of replies another key:

      ```java
      record Key(NodeId client, int id) {}
      private final Map<Key, Reply> replies = new HashMap<>();

      public void onRequest(NodeId client, Request request, ServerContext context) {
        Key key = new Key(client, request.id());
        if (!replies.containsKey(key)) {
          replies.put(key, context.execute(request));
        }
        context.send(client, replies.get(key));
      }
      ```
wrong:
  DoesNothing: answered
  # Believes that what is sent arrives.
  AsksOnce:
    breaks: answered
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
    edit: |
      if (tag instanceof Request request && waiting.contains(request.id())) {
      -   ask(request, context);
      +   context.send(context.server(), request);
  GivesUpAfterFive: answered
  # The client knows only the call that came last; those before it are not asked for again.
  RemembersOneCall:
    breaks: answered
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
  ForgetsAfterFiftyMillis: executed-once
  # Knows that it has done it, and no longer what came of it.
  AnswersRepeatsWithoutTheResult:
    breaks: right-reply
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
    edit: |
      - if (waiting.remove(reply.id())) {
      + waiting.remove(reply.id());
        context.complete(reply);
      - }
  # Asks again every 50 microseconds, while the first request is still on its way.
  Floods:
    breaks: few-messages
    edit: |
      - context.setTimer(10_000, request);
      + context.setTimer(50, request);
  # Goes on asking when it has long been answered.
  NeverStops:
    breaks: few-messages
    edit: |
      - private final Set<Integer> waiting = new HashSet<>();
      + private final Set<Integer> completed = new HashSet<>();

      - waiting.add(request.id());

      - if (tag instanceof Request request && waiting.contains(request.id())) {
      + if (tag instanceof Request request) {

      - if (waiting.remove(reply.id())) {
      + if (completed.add(reply.id())) {
right: [Backoff, TablePerClient, OneTimerForAll, Patient, BirrellNelson]
