package dev.faultline.engine.commit;

import dev.faultline.sim.Operation;
import dev.faultline.sim.Typos;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WishTest {

  @Test
  void operationsAreReadByTheirGrammar() {
    Typos.areReadAs(
        "(\\d{1,6})((?: -p\\d{1,2})*)",
        WishTest::meaning,
        what -> Wish.of(new Operation(0, 0, what)),
        List.of("1", "987654 -p1 -p13"));
  }

  private static Wish meaning(MatchResult match) {
    return new Wish(
        Integer.parseInt(match.group(1)),
        Stream.of(match.group(2).split(" -p", -1)).skip(1).map(Integer::valueOf).toList());
  }
}
