package dev.faultline.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.process.OnDemandProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SourceFormatterTest {

  private static final SourceFormatter LAYOUT = new SourceFormatter();

  @AfterAll
  static void close() {
    LAYOUT.close();
  }

  @Test
  void sourceIsLaidOutAndItsImportsAreOrdered() throws InterruptedException {
    String source =
        """
        import java.util.Map;
        import java.util.List;
        class A{
            // 中文
            int a( int b ){return b+1;}
                Map<String,List<Integer>> c;}
        """;

    assertThat(LAYOUT.layOut(source))
        .isEqualTo(
            new FormatResult.LaidOut(
                """
                import java.util.List;
                import java.util.Map;

                class A {
                  // 中文
                  int a(int b) {
                    return b + 1;
                  }

                  Map<String, List<Integer>> c;
                }
                """));
  }

  @Test
  void whatIsLaidOutStaysAsItIs() throws InterruptedException {
    String source = "record A(int a) {\n  static final int B = 1;\n}\n";

    assertThat(LAYOUT.layOut(source)).isEqualTo(new FormatResult.LaidOut(source));
  }

  @Test
  void unreadableSourceIsNamedByItsPlace() throws InterruptedException {
    FormatResult reply = LAYOUT.layOut("class A {\n  void a() {\n    int b = 1\n  }\n}\n");

    assertThat(reply).isEqualTo(new FormatResult.Unreadable(3, 14, "';' expected"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "}",
        "class",
        "class A { String s = \"",
        "class A { /* ",
        "\u0000",
        "import a; import",
        "import java.util.*\nclass A {}",
        "class A { int \ud83d\ude80 = 1; }"
      })
  void nothingSharpEndsTheProcess(String source) throws InterruptedException {
    assertThat(LAYOUT.layOut(source))
        .isInstanceOfAny(FormatResult.LaidOut.class, FormatResult.Unreadable.class);
    assertThat(LAYOUT.isRunning()).isTrue();
  }

  @Test
  void deepNestingIsRefusedAndTheNextSourceIsLaidOut() throws InterruptedException {
    String deep = "class A { int a = " + "(".repeat(30_000) + "1" + ")".repeat(30_000) + "; }";

    assertThat(LAYOUT.layOut(deep))
        .isInstanceOfAny(FormatResult.TooLarge.class, FormatResult.GaveUp.class);
    assertThat(LAYOUT.layOut("class A{}")).isEqualTo(new FormatResult.LaidOut("class A {}\n"));
  }

  @Test
  void sourceLongerThanASubmissionIsRefused() throws InterruptedException {
    String most = "//" + "x".repeat(SourceFormatter.MAX_BYTES - 2);

    assertThat(LAYOUT.layOut(most + "x")).isEqualTo(new FormatResult.TooLarge());
    assertThat(LAYOUT.layOut(most)).isNotEqualTo(new FormatResult.TooLarge());
  }

  @Test
  @Tag("integration")
  void processThatIsTooSlowIsReplaced() throws InterruptedException {
    String large = "class A {" + "int a = 1 + 2;".repeat(4_000) + "}";
    var hasty =
        new OnDemandProcess.Patience(
            Duration.ofSeconds(30), Duration.ofNanos(1), Duration.ofMinutes(1), 1);
    try (SourceFormatter formatter = new SourceFormatter(hasty)) {
      assertThat(formatter.layOut(large)).isEqualTo(new FormatResult.GaveUp());
      while (!formatter.isRunning()) {
        LockSupport.parkNanos(1_000_000);
      }
      assertThat(formatter.layOut(large)).isEqualTo(new FormatResult.GaveUp());
    }
  }

  @Test
  @Tag("integration")
  void processEndsWhenNobodyAsks() throws InterruptedException {
    var brief =
        new OnDemandProcess.Patience(
            Duration.ofSeconds(30), Duration.ofSeconds(5), Duration.ofMillis(1), 4);
    try (SourceFormatter formatter = new SourceFormatter(brief)) {
      assertThat(formatter.layOut("class A{}")).isInstanceOf(FormatResult.LaidOut.class);
      while (formatter.isRunning()) {
        LockSupport.parkNanos(1_000_000);
      }
      assertThat(formatter.layOut("class A{}")).isInstanceOf(FormatResult.LaidOut.class);
    }
  }

  @Test
  void tooManyAtOnceAreTurnedAway() throws InterruptedException {
    var narrow =
        new OnDemandProcess.Patience(
            Duration.ofSeconds(30), Duration.ofSeconds(5), Duration.ofMinutes(1), 1);
    int count = 8;
    List<FormatResult> replies = new ArrayList<>();
    CountDownLatch answered = new CountDownLatch(count);
    try (SourceFormatter formatter = new SourceFormatter(narrow)) {
      for (int i = 0; i < count; i++) {
        Thread.ofVirtual()
            .start(() -> {
              try {
                FormatResult reply = formatter.layOut("class A{}");
                synchronized (replies) {
                  replies.add(reply);
                }
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              } finally {
                answered.countDown();
              }
            });
      }
      assertThat(answered.await(5, TimeUnit.MINUTES)).isTrue();
    }

    assertThat(replies).contains(new FormatResult.Busy(), new FormatResult.LaidOut("class A {}\n"));
  }
}
