// answers: [4, 2, 1, 3] 84 8 -1.2314225495957323
import java.util.*;
import java.util.function.*;

class SeededRandoms implements Supplier<String> {
  @Override
  public String get() {
    Random random = new Random(42);
    List<Integer> cards = new ArrayList<>(List.of(1, 2, 3, 4));
    Collections.shuffle(cards, random);
    Stack<Integer> stack = new Stack<>();
    stack.push(random.nextInt(100));
    return cards + " " + stack.pop() + " " + random.nextLong(5, 9) + " " + random.nextGaussian();
  }
}
