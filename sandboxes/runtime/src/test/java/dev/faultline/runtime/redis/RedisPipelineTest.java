package dev.faultline.runtime.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Payload;
import dev.faultline.custom.run.DeclaredKind;
import dev.faultline.runtime.api.Command;
import dev.faultline.runtime.api.Reply;
import dev.faultline.runtime.node.ClusterLayout;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/// A client gets no reason to resend. The cluster has no transactions, and the key `lost` times
/// out.
class RedisPipelineTest {
  private final List<Wait> waits = new ArrayList<>();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private ByteArrayInputStream input = bytes("");
  private final CommandDispatcher commands =
      new CommandDispatcher(
          List.of(
              new DeclaredKind("client", 1, false, Optional.of("server"), List.of(Touch.class))),
          new ClusterLayout(List.of("server")),
          (_, operation) -> call((Touch) operation));

  private record Touch(String key) implements Payload {}

  /// The state of the connection when the session began to wait for the cluster.
  private record Wait(String key, Duration timeout, String sent, int unreadBytes) {}

  RedisPipelineTest() {
    commands.add(
        "TOUCH",
        1,
        2,
        keys -> new Command(keys.stream().<Payload>map(Touch::new).toList(), _ -> Reply.OK));
  }

  @Test
  void operationsOfACommandShareATimeoutBelowThatOfClients() throws Exception {
    serve(bytes("touch a b\n"));

    assertThat(waits.getFirst().timeout()).isLessThanOrEqualTo(Duration.ofSeconds(4));
    assertThat(waits.getLast().timeout()).isLessThan(waits.getFirst().timeout());
  }

  @Test
  void replyIsSentBeforeTheNextCommandWaits() throws Exception {
    serve(bytes("touch a\ntouch b\n"));

    assertThat(waits).extracting(Wait::sent).containsExactly("", "+OK\r\n");
  }

  @Test
  void longPipelineIsReceivedBeforeItIsExecuted() throws Exception {
    String key = "k".repeat(100_000);
    input = bytes("touch a\ntouch b\n*2\r\n$5\r\ntouch\r\n$100000\r\n" + key + "\r\n");

    serve(input);

    assertThat(waits.get(1).unreadBytes()).isZero();
    assertThat(waits).extracting(Wait::key).containsExactly("a", "b", key);
  }

  @Test
  void timeoutSkipsTheRestOfItsPipelineButNotTheNextOne() throws Exception {
    serve(
        new SequenceInputStream(
            bytes("touch lost\ntouch a\nping\nmulti\ntouch b\nexec\n"), bytes("touch c\n")));

    assertThat(waits).extracting(Wait::key).containsExactly("lost", "c");
    assertThat(output.toString(ISO_8859_1).lines().map(it -> it.replaceFirst("[,;].*", "")))
        .containsExactly(
            "-TIMEOUT no server replied within 4 s",
            "-TIMEOUT not executed",
            "+PONG",
            "+OK",
            "+QUEUED",
            "-TIMEOUT not executed",
            "+OK");
  }

  @Test
  void consoleContinuesAfterATimeout() throws Exception {
    RedisSession console = new RedisSession(commands, Duration.ofSeconds(10));

    assertThat(console.execute(List.of("touch", "lost")).toString()).contains("within 10 s");
    assertThat(console.execute(List.of("touch", "a"))).isEqualTo(Reply.OK);
  }

  @Test
  void transactionRunsOnlyIfItHasOneOperation() throws Exception {
    serve(bytes("multi\ntouch a\ntouch b\nexec\nmulti\ntouch c d\nexec\nmulti\ntouch e\nexec\n"));

    assertThat(waits).extracting(Wait::key).containsExactly("e");
    assertThat(output.toString(ISO_8859_1)).contains("-EXECABORT", "2 operations atomically");
  }

  private Future<Payload> call(Touch touch) {
    return new CompletableFuture<>() {
      @Override
      public Payload get(long timeout, TimeUnit unit) throws TimeoutException {
        Duration duration = Duration.of(timeout, unit.toChronoUnit());
        waits.add(new Wait(touch.key(), duration, output.toString(ISO_8859_1), input.available()));
        if (touch.key().equals("lost")) {
          throw new TimeoutException();
        }
        return touch;
      }
    };
  }

  private void serve(InputStream from) throws Exception {
    new RedisSession(commands).serve(from, output);
  }

  private static ByteArrayInputStream bytes(String text) {
    return new ByteArrayInputStream(text.getBytes(ISO_8859_1));
  }
}
