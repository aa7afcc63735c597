package dev.faultline.grader.compile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.grader.shadow.MeteredJdkFixture;
import dev.faultline.grader.verify.JdkAllowList;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.metering.StrategyLoader;
import dev.faultline.sim.value.CollectionFactory;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.Type;

/// The replacements for parts of the JDK behave like the JDK.
@Tag("slow")
class JdkSubsetTest {
  private static final JdkAllowList ALLOWED = JdkAllowList.load();

  @AfterEach
  void pause() {
    Meter.pause();
  }

  /// Otherwise the verifier accepts a call that then fails to link, through no fault of the
  /// learner.
  @Test
  void everyAllowedMethodExistsInTheClassThatReplacesItsOwner() throws ClassNotFoundException {
    ClassLoader loader = new StrategyLoader(MeteredJdkFixture.classes());
    for (String name : ALLOWED.classes()) {
      if (MeteredJdkFixture.INDEX.copied().contains(name.replace('.', '/'))) {
        Class<?> real = Class.forName(name);
        List<String> offered =
            members(loader.loadClass(CollectionFactory.METERED_PREFIX + name))
                .map(it -> signature(it).replace("dev/faultline/shadow/", ""))
                .toList();

        assertThat(members(real).filter(it -> isAllowed(real, it)).map(JdkSubsetTest::signature))
            .as(name)
            .isSubsetOf(offered);
      }
    }
  }

  @Test
  void allowedClassesOfStreamsAndThreadsAreReplaced() {
    assertThat(ALLOWED.classes())
        .filteredOn(name -> name.startsWith("java.io") || name.startsWith("java.util.concurrent"))
        .filteredOn(name -> !MeteredJdkFixture.INDEX.copied().contains(name.replace('.', '/')))
        .containsExactlyInAnyOrder(
            "java.util.concurrent.TimeUnit",
            "java.util.concurrent.ConcurrentMap",
            "java.io.Closeable",
            "java.io.Flushable",
            "java.io.DataInput",
            "java.io.DataOutput",
            "java.io.IOException",
            "java.io.EOFException",
            "java.io.UTFDataFormatException",
            "java.io.UncheckedIOException");
  }

  @Test
  void randomFormatsGiveTheTextOrTheExceptionOfTheJdk() {
    sameAsPlainJava(
        """
        Object[] values = {7, -1234567L, 0.5, 1e21, "straße", 'c', true, null, (byte) -1};
        String format = pick(random, "% %1$ %2$ %<") + pick(random, " - 0 , + ( #")
            + pick(random, "  3 12") + pick(random, "   .0 .3") + pick(random, "d s S f e g x b c n % q");
        out.append(String.format(Locale.ROOT, "a%s" + format + "z",
            values[random.nextInt(values.length)], values[random.nextInt(values.length)]));
        """);
  }

  @Test
  void randomRegularExpressionsSplitMatchAndReplaceAsInTheJdk() {
    sameAsPlainJava(
        """
        String parts = "  , a . \\\\. | \\\\| * + ? (a) [^a] \\\\s \\\\b ( $ (?i)A";
        String regex = pick(random, parts) + pick(random, parts);
        String text = pick(random, " a , a,b,, ,a.b|c aa\\tb");
        out.append(Arrays.toString(text.split(regex, random.nextInt(4) - 1)))
            .append(text.matches(regex))
            .append(text.replaceAll(regex, pick(random, " x $0$0 $1")));
        """);
  }

  @Test
  void randomOperationsOnAConcurrentMapGiveTheResultsOfTheJdk() {
    sameAsPlainJava(
        """
        Integer key = random.nextInt(20) == 0 ? null : (Integer) random.nextInt(8);
        Integer value = random.nextInt(20) == 0 ? null : (Integer) random.nextInt(3);
        out.append(switch (random.nextInt(10)) {
          case 0 -> map.put(key, value);
          case 1 -> map.putIfAbsent(key, value);
          case 2 -> map.remove(key);
          case 3 -> map.merge(key, value, (a, b) -> a > 1 ? null : a + b);
          case 4 -> map.computeIfAbsent(key, k -> value);
          case 5 -> map.compute(key, (k, v) -> value);
          case 6 -> map.getOrDefault(key, -1);
          case 7 -> map.values().removeIf(v -> v.equals(value));
          case 8 -> map.keySet().removeIf(k -> k.equals(key));
          default -> map.replace(key, value);
        }).append(map).append(map.hashCode());
        """);
  }

  @Test
  void dataStreamsWriteAndReadTheBytesOfTheJdk() {
    sameAsPlainJava(
        """
        var bytes = new ByteArrayOutputStream();
        try (var data = new DataOutputStream(bytes)) {
          data.writeUTF(pick(random, " a straße 字\\0"));
          data.writeLong(random.nextLong());
          data.writeShort(random.nextInt());
          data.writeDouble(random.nextDouble());
          data.writeFloat(random.nextFloat());
          data.writeBoolean(random.nextBoolean());
          data.writeChars("é字");
          data.writeBytes("abc");
          out.append(data.size()).append(Arrays.hashCode(bytes.toByteArray()));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        InputStream torn = new ByteArrayInputStream(bytes.toByteArray(), 0, random.nextInt(60));
        try (var in = new DataInputStream(torn)) {
          out.append(in.readUTF()).append(in.readLong()).append(in.readShort());
          out.append(in.readDouble()).append(in.readFloat()).append(in.readBoolean());
          out.append(in.readChar()).append(in.skipBytes(2)).append(in.readByte());
          out.append(in.available()).append(in.readAllBytes().length);
        } catch (IOException e) {
          out.append(e instanceof EOFException);
        }
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\\\\X", "\\\\N{SPACE}", "(?c)[é]"})
  void unsupportedRegexFeaturesAreReported(String regex) {
    Supplier<?> metered = metered(source("return \"\" + \"é\".matches(\"" + regex + "\");"));

    assertThatThrownBy(metered::get).hasMessageContaining("not available in regular expressions");
  }

  /// Runs `step` many times with seeded choices, metered and plain.
  private static void sameAsPlainJava(String step) {
    String source =
        source(
            """
            Random random = new Random(47);
            StringBuilder out = new StringBuilder();
            Map<Integer, Integer> map = new java.util.concurrent.ConcurrentHashMap<>();
            for (int i = 0; i < 2_000; i++) {
              try {
                %s
              } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                out.append(e.getMessage());
              } catch (NullPointerException e) {
                out.append("no nulls");
              }
              out.append('\\n');
            }
            return out.toString();
            """
                .formatted(step));
    String plain = (String) Compiled.load(Compiled.plain("Sample", Supplier.class, source)).get();

    assertThat(plain.lines().distinct()).hasSizeGreaterThan(100);
    assertThat(((String) metered(source).get()).lines()).isEqualTo(plain.lines().toList());
  }

  private static Supplier<?> metered(String source) {
    // Before the constructor runs: an earlier test may have used up the budget.
    Meter.begin(100_000_000);
    return Compiled.load(Compiled.metered(source));
  }

  private static String source(String body) {
    return """
    import java.io.*;
    import java.util.*;
    class Sample implements java.util.function.Supplier<String> {
      static String pick(Random random, String choices) {
        String[] all = choices.split(" ");
        return all[random.nextInt(all.length)];
      }
      public String get() { %s }
    }
    """
        .formatted(body);
  }

  private static Stream<Executable> members(Class<?> type) {
    return Stream.concat(
        Arrays.stream(type.getConstructors()),
        Arrays.stream(type.getMethods()).filter(method -> !isBridgeInJdk(method)));
  }

  private static boolean isBridgeInJdk(Method method) {
    return method.isBridge() && method.getDeclaringClass().getClassLoader() == null;
  }

  private static boolean isAllowed(Class<?> owner, Executable member) {
    String signature = signature(member);
    String descriptor = signature.substring(signature.indexOf('('));
    if (!(member instanceof Method)) {
      return ALLOWED.lists(owner.getName(), "new", descriptor);
    }
    if (owner == ByteArrayOutputStream.class && member.getName().equals("toString")) {
      return ALLOWED.lists(owner.getName(), "toString", descriptor);
    }
    return ALLOWED.classes().stream()
        .filter(name -> ALLOWED.lists(name, member.getName(), descriptor))
        .anyMatch(name -> load(name).isAssignableFrom(owner));
  }

  private static String signature(Executable member) {
    Type[] parameters =
        Stream.of(member.getParameterTypes()).map(Type::getType).toArray(Type[]::new);
    return member instanceof Method method
        ? method.getName() + Type.getMethodDescriptor(method)
        : Type.getMethodDescriptor(Type.VOID_TYPE, parameters);
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }
}
