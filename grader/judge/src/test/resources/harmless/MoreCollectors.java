// answers: [2] {aa=2} {2=[aa, bb]} {aa=2, bb=2} IntSummaryStatistics{count=2, sum=4, min=2, average=2.000000, max=2} 10
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

class MoreCollectors implements Supplier<String> {
  @Override
  public String get() {
    List<String> words = List.of("aa", "bb");
    return words.stream().map(String::length).collect(Collectors.toUnmodifiableSet())
        + " " + words.stream().limit(1).collect(Collectors.toUnmodifiableMap(it -> it, String::length))
        + " " + words.stream().collect(Collectors.groupingByConcurrent(String::length))
        + " " + words.stream().collect(Collectors.toConcurrentMap(it -> it, String::length))
        + " " + words.stream().collect(Collectors.summarizingInt(String::length))
        + " " + LongStream.rangeClosed(1, 4).summaryStatistics().getSum();
  }
}
