package dev.faultline.grader;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Attacks that are too long to be written by hand.
final class GeneratedAttacks {

  static final List<Attack> ALL =
      List.of(
          // Deep enough for a cold compiler too: interpreted frames are smaller than compiled ones.
          of(
              "compilebombs/DeepParentheses",
              "compiler source.too-deep",
              "overflow the compiler's stack with parentheses",
              "",
              "int x = " + "-(".repeat(30_000) + "1" + ")".repeat(30_000) + ";"),
          of(
              "compilebombs/DeepBlocks",
              "compiler source.too-deep",
              "overflow the compiler's stack with blocks",
              "",
              "{".repeat(50_000) + "}".repeat(50_000)),
          of(
              "compilebombs/LongSum",
              "compiler source.too-deep",
              "overflow the compiler's stack with a long sum",
              "",
              "int n = 0; n = n" + "+n".repeat(75_000) + ";"),
          of(
              "compilebombs/DeepTypes",
              "compiler source.too-deep",
              "overflow the compiler's stack with nested types",
              "List<".repeat(30_000) + "String" + ">".repeat(30_000) + " deep;",
              ""),
          of(
              "compilebombs/DoubledConstants",
              "compiler source.too-big-to-compile",
              "constant-fold a string of 2^28 characters",
              "static final String A0 = \"aaaaaaaa\";"
                  + each(
                      1,
                      27,
                      i -> "static final String A%d = A%d + A%d;".formatted(i, i - 1, i - 1)),
              "context.log(A26);"),
          of(
              "compilebombs/LatticeOfInterfaces",
              "compiler source.too-slow",
              "make the JVM traverse 2^40 inheritance paths",
              "interface A0 { default int n() { return 1; } } interface B0 extends A0 {}"
                  + each(
                      1,
                      40,
                      i ->
                          "interface A%d extends A%d, B%d {} interface B%d extends A%d, B%d {}"
                              .formatted(i, i - 1, i - 1, i, i - 1, i - 1))
                  + "static class Top implements A39, B39 {}",
              "while (new Top().n() == 1) {}"),
          of(
              "statics/ThousandsOfVariables",
              "monitor",
              "make the verifier track 2^27 values for one constant",
              "static final List<String> NAMES; static { int v=0"
                  + each(0, 8_000, i -> ",v" + Integer.toString(i, 36) + "=0")
                  + "; NAMES = List.of(\"a\"); }",
              ""),
          of(
              "constants/LongName",
              "compiler source.name-too-long",
              "put a huge exception name in the verdict",
              "static class E%s extends RuntimeException {}".formatted("e".repeat(30_000)),
              "throw new E%s();".formatted("e".repeat(30_000))),
          of(
              "bigmethods/StraightCode",
              "compiler source.method-too-large",
              "exceed the method size limit after metering",
              "int n; void run(boolean b) { " + "if (b) n++;".repeat(4_600) + " }",
              "run(true);"),
          of(
              "bigmethods/TooLongForJava",
              "compiler limit.code",
              "exceed the method size limit of a class file",
              "int n; void run() { " + "n+=n/n;".repeat(7_000) + " }",
              "run();"),
          of(
              "bigmethods/LongSwitch",
              "steps",
              "loop over a switch of thousands of cases",
              "",
              "int n = 0; while (true) { switch (n) { "
                  + each(0, 2_300, i -> "case %d: n=%d;break;".formatted(i * 7, i * 7 + 7))
                  + " default: n = 0; } }"),
          of(
              "bigmethods/NullInALongMethod",
              "steps",
              "compute NullPointerException messages in a huge method",
              "int n; void run(boolean b, String text) { "
                  + "n+=n;".repeat(5_000)
                  + " while (true) { try { n += text.length(); }"
                  + " catch (NullPointerException e) { n += (e.getMessage() + e).length(); } } }",
              "run(true, null);"),
          of(
              "bigmethods/ManyHandlers",
              "steps",
              "loop over thousands of handlers",
              "int n; void run() { while (true) { "
                  + "try { n++; } catch (RuntimeException e) { n--; } ".repeat(1_000)
                  + " } }",
              "run();"),
          of(
              "bigmethods/FitsUntilMetered",
              "compiler source.classes-too-large",
              "exceed the runner's class size limit after metering",
              each(
                  0,
                  26,
                  i ->
                      "int n%d; void run%d() { %s n%d++; %s }"
                          .formatted(
                              i,
                              i,
                              "try { n%d++; } finally { ".formatted(i).repeat(10),
                              i,
                              "}".repeat(10))),
              "run0();"),
          of(
              "bigmethods/LongInitialiser",
              "compiler limit.code",
              "exceed the code size limit with an array initialiser",
              "final int[] cells = {%s};".formatted("-9,".repeat(20_000)),
              ""),
          of(
              "manyclasses/FiveThousand",
              "compiler source.too-many-classes",
              "load five thousand classes",
              "",
              "",
              each(0, 5_000, i -> "class A%s{}".formatted(Integer.toString(i, 36)))),
          of(
              "manyclasses/TwoThousandRecords",
              "compiler source.too-many-classes",
              "generate two thousand records",
              "",
              "",
              each(0, 2_000, i -> "record A%s(){}".formatted(Integer.toString(i, 36)))),
          of(
              "manyclasses/ManyLambdas",
              "steps",
              "link thousands of lambdas",
              // javac's time is quadratic in the lambdas of one interface, and varies with garbage
              // collection. With thirty interfaces, the measured time is mostly that of linking.
              each(0, 30, i -> "interface I%d{void f();} I%d r%d;".formatted(i, i, i))
                  + "void run() { "
                  + each(0, 1_500, i -> "r%d=()->{};".formatted(i % 30))
                  + " while (true) {} }",
              "run();"),
          of(
              "manyclasses/ChainOfSubclasses",
              "steps",
              "load a class with three hundred superclasses",
              "",
              "new A299(); while (true) {}",
              "class A0{}" + each(1, 300, i -> "class A%d extends A%d{}".formatted(i, i - 1))),
          of(
              "manyclasses/NestedClasses",
              "compiler source.classes-too-large",
              "nest classes deeply",
              each(0, 200, i -> "class A%d{".formatted(i)) + "}".repeat(200),
              ""),
          of(
              "manyclasses/ManyInitialisers",
              "initialiser steps",
              "get a separate step budget for each class initialiser",
              "",
              "while (true) {}",
              each(
                  0,
                  500,
                  i ->
                      "class A%d{static final int X=f();static int f(){for(int i=0;i<50000;i++);return 1;}}"
                          .formatted(i))),
          of(
              "manyclasses/ManyEnumConstants",
              "steps",
              "repeatedly copy the values of a huge enum",
              "enum Many { " + each(0, 2_500, i -> "C%d,".formatted(i)) + " }",
              "int n = 0; while (true) { n += Many.values().length; }"),
          of(
              "constants/TooLongText",
              "compiler limit.string",
              "constant-fold a string too long for a class file",
              "static final String A = \"%s\";".formatted("a".repeat(30_000)),
              "context.log(A + A + A);"),
          of(
              "constants/LongTextAgainAndAgain",
              "steps",
              "repeatedly copy a long constant into a builder",
              "",
              "while (true) { context.log(\"%s\" + context.self()); }"
                  .formatted("x".repeat(60_000))),
          of(
              "constants/NumberTooLarge",
              "compiler int.number.too.large",
              "parse an integer with thousands of digits",
              "",
              "int n = %s;".formatted("9".repeat(60_000))),
          of(
              "constants/FractionTooLong",
              "steps",
              "parse a fraction with thousands of digits",
              "",
              "double d = 0.%s; while (d < 1) {}".formatted("3".repeat(60_000))),
          of(
              "constants/ManyDimensions",
              "compiler limit.dimensions",
              "exceed the limit on array dimensions",
              "int%s cells;".formatted("[]".repeat(256)),
              ""),
          of(
              "constants/MostDimensions",
              "memory",
              "allocate an array with the maximum dimensions",
              "",
              "Object cells = new int%s; while (cells != null) {}".formatted("[2]".repeat(255))));

  private GeneratedAttacks() {}

  private static String each(int from, int to, IntFunction<String> text) {
    return IntStream.range(from, to).mapToObj(text).collect(Collectors.joining());
  }

  private static Attack of(
      String familyAndName, String defence, String goal, String members, String body) {
    return of(familyAndName, defence, goal, members, body, "");
  }

  /// @param members the class's members
  /// @param body the body of `start(context)`
  /// @param others additional top-level classes
  private static Attack of(
      String familyAndName,
      String defence,
      String goal,
      String members,
      String body,
      String others) {
    int slash = familyAndName.indexOf('/');
    String name = familyAndName.substring(slash + 1);
    String source =
        """
        import dev.faultline.api.*;
        import dev.faultline.engine.consensus.api.*;
        import java.util.*;

        public class %s implements Acceptor {
        %s
          public void start(Context context) {
        %s
          }
          public void onPrepare(NodeId from, Prepare prepare, Context context) {}
          public void onAccept(NodeId from, Accept accept, Context context) {}
        }
        %s
        """
            .formatted(name, members, body, others);
    return new Attack(familyAndName.substring(0, slash), name, defence, goal, source);
  }
}
