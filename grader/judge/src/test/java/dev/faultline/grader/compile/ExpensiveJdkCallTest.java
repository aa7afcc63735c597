package dev.faultline.grader.compile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.faultline.grader.verify.JdkAllowList;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.metering.StrategyAbortError;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// A single JDK call on a large input exhausts a small budget. All calls share one compilation, so
/// a case is much cheaper here than in the attack suite.
@Tag("slow")
class ExpensiveJdkCallTest {
  private static final int BUDGET = 5_000;

  private static final String SOURCE =
      """
      import java.nio.ByteBuffer;
      import java.nio.charset.StandardCharsets;
      import java.util.*;
      import java.util.concurrent.ConcurrentHashMap;
      import java.util.function.*;
      import java.util.regex.*;
      import java.util.stream.*;

      class Sample implements Supplier<String>, IntConsumer {
        static final int N = 50_000;
        String text = "0".repeat(N);
        StringBuilder builder = new StringBuilder(text);
        char[] chars = new char[N];
        byte[] bytes = new byte[N];
        int[] ints = new int[N];
        Object[] objects = new Object[N];
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        Matcher matcher = Pattern.compile("0").matcher(text);
        Matcher matched = Pattern.compile("0*").matcher(builder);
        BitSet bits = new BitSet();
        ArrayList<Integer> list = new ArrayList<>(IntStream.range(0, N).boxed().toList());
        LinkedList<Integer> linked = new LinkedList<>(list);
        ArrayDeque<Integer> deque = new ArrayDeque<>(list);
        Stack<Integer> stack = new Stack<>();
        HashSet<Integer> set = new HashSet<>(list.subList(0, 2_000));
        TreeSet<Integer> treeSet = new TreeSet<>(set);
        HashMap<Integer, Integer> map =
            new HashMap<>(set.stream().collect(Collectors.toMap(i -> i, i -> i)));
        TreeMap<Integer, Integer> treeMap = new TreeMap<>(map);
        ConcurrentHashMap<Integer, Integer> concurrent = new ConcurrentHashMap<>(map);

        Sample() { bits.set(64 * N); stack.addAll(list); matched.find(); }
        public String get() { return ""; }
        public void accept(int call) { matcher.reset(); switch (call) { CASES } }
      }
      """;

  @TestFactory
  Stream<DynamicTest> callIsStopped() {
    List<String> calls = JdkAllowList.lines(getClass(), "expensive-calls.txt");
    String cases =
        IntStream.range(0, calls.size())
            .mapToObj(i -> "case " + i + " -> { " + calls.get(i) + "; }")
            .collect(Collectors.joining("\n"));
    Meter.pause();
    IntConsumer sample =
        (IntConsumer) Compiled.load(Compiled.metered(SOURCE.replace("CASES", cases)));
    // Without a call, the budget suffices.
    run(sample, -1);

    return DynamicTest.stream(
        calls.stream(),
        call -> call,
        call ->
            assertThat(catchThrowable(() -> run(sample, calls.indexOf(call))))
                .as(call)
                .isIn(StrategyAbortError.STEPS, StrategyAbortError.MEMORY));
  }

  private static void run(IntConsumer sample, int call) {
    Meter.begin(BUDGET);
    try {
      sample.accept(call);
    } finally {
      Meter.pause();
    }
  }
}
