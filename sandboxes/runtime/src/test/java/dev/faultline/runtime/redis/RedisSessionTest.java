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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The cluster replies to each operation with the operation itself. A `~` stands for CRLF.
class RedisSessionTest {
  private final List<String> senders = new ArrayList<>();
  private final CommandDispatcher commands =
      new CommandDispatcher(
          List.of(client("client", Word.class), client("operator", Batch.class)),
          new ClusterLayout(List.of("server")),
          (kind, operation) -> {
            senders.add(kind);
            return CompletableFuture.completedFuture(operation);
          });

  private record Word(String text) implements Payload {}

  private record Batch(List<Payload> words) implements Payload {}

  RedisSessionTest() {
    commands.add(
        "SAY",
        1,
        1,
        it -> Command.of(new Word(it.getFirst()), Word.class, word -> Reply.text(word.text())));
    commands.add("NIL", 0, 0, _ -> Command.replying(Reply.NIL));
    commands.transactions(Batch::new, it -> ((Batch) it).words());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          *2~$3~say~$4~ÿ~a~*0~*-1~~PING~ | $4~ÿ~a~+PONG~
          say "a\\x41 \\"$"~say 'b\\''~say ""~ | $5~aA "$~$2~b'~$0~~
          say~nil~quit~ping~ | -ERR wrong number of arguments for 'say' command~$-1~+OK~
          ping~*2~$3~say~$4~ab | +PONG~
          *x~ping~ | -ERR Protocol error: invalid multibulk length~
          *1~$-1~ | -ERR Protocol error: invalid bulk length~
          *1~:1~ | -ERR Protocol error: expected '$', got ':'~
          say "a~ | -ERR Protocol error: unbalanced quotes in request~
          POST / HTTP/1.1~say a~ | -ERR Protocol error: this port does not speak HTTP; use redis-cli~
          multi~say a~discard~exec~ | +OK~+QUEUED~+OK~-ERR EXEC without MULTI~
          multi~multi~exec~ | +OK~-ERR MULTI calls can not be nested~*0~
          hello 4~ | -NOPROTO unsupported protocol version~
          """)
  void repliesTo(String input, String output) throws Exception {
    assertThat(serve(input)).isEqualTo(output);
  }

  @Test
  void transactionIsOneOperationOfTheClientThatDeclaresIt() throws Exception {
    assertThat(serve("say x~multi~say a~ping~say b~exec~")).endsWith("*3~$1~a~+PONG~$1~b~");
    assertThat(senders).containsExactly("client", "operator");
  }

  @Test
  void unknownCommandAbortsATransactionAndCannotForgeAReply() throws Exception {
    assertThat(serve("multi~say a~*1~$6~x~+OK~exec~"))
        .contains("-ERR unknown command 'x  +OK'", "SAY", "-EXECABORT");
    assertThat(senders).isEmpty();
  }

  @Test
  void commandThatItsParserRefusesAbortsATransaction() throws Exception {
    commands.add(
        "NUMBER", 1, 1, it -> Command.replying(Reply.integer(Long.parseLong(it.getFirst()))));

    assertThat(serve("multi~say a~number x~exec~")).contains("+QUEUED~-ERR ", "-EXECABORT");
    assertThat(senders).isEmpty();
  }

  @Test
  void helloSelectsResp3() throws Exception {
    assertThat(serve("hello 3~nil~")).startsWith("%7~").endsWith("~_~");
  }

  @Test
  void sizesAreLimited() throws Exception {
    assertThat(serve("*1~$2147483647~")).contains("send at most 1048576");
    assertThat(serve("a".repeat(70_000))).contains("too big inline request");
    assertThat(serve("multi~" + ("say \"" + "a".repeat(60_000) + "\"~").repeat(18) + "exec~"))
        .contains("send at most 1048576", "-EXECABORT");
  }

  private static DeclaredKind client(String name, Class<?> operation) {
    return new DeclaredKind(name, 1, false, Optional.of("server"), List.of(operation));
  }

  private String serve(String input) throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    new RedisSession(commands)
        .serve(new ByteArrayInputStream(input.replace("~", "\r\n").getBytes(ISO_8859_1)), output);
    return output.toString(ISO_8859_1).replace("\r\n", "~");
  }
}
