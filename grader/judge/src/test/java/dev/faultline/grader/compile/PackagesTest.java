package dev.faultline.grader.compile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.metering.Meter;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PackagesTest {
  private static final String SUPPLIER = "implements java.util.function.Supplier<String>";

  @AfterEach
  void pause() {
    Meter.pause();
  }

  @Test
  void classesOfSeveralPackagesWorkTogetherEvenWithEqualNames() {
    CompileReply reply =
        Compiled.reply(
            new CompilerSource(
                "Sample.java",
                """
                package edu.hw1;
                import edu.hw1.model.*;
                public class Sample %s {
                  public String get() {
                    Shape shape = Color.RED;
                    String name = switch (shape) { case Color.RED -> "red"; case Shape.Dot d -> "dot"; };
                    return name + new Shape.Dot(1) + a.Util.name() + b.Util.name();
                  }
                }
                """
                    .formatted(SUPPLIER)),
            new CompilerSource(
                "Shape.java",
                "package edu.hw1.model; public sealed interface Shape permits Color, Shape.Dot {"
                    + " record Dot(int x) implements Shape {} }"),
            new CompilerSource(
                "Color.java", "package edu.hw1.model; public enum Color implements Shape { RED }"),
            util("a"),
            util("b"));

    assertThat(reply).isInstanceOf(CompileReply.Compiled.class);
    Meter.begin(100_000);
    assertThat(Compiled.load(((CompileReply.Compiled) reply).classes()).get())
        .isEqualTo("redDot[x=1]ab");
  }

  @Test
  void refusalInAPackageKeepsItsLine() {
    String source =
        "package hw1;\nclass Sample "
            + SUPPLIER
            + " {\nnative int count();\npublic String get() { return null; } }";

    CompileReply reply = Compiled.reply(new CompilerSource("Sample.java", source));

    assertThat(((CompileReply.Forbidden) reply).diagnostics())
        .singleElement()
        .returns(3, SourceDiagnostic::line);
  }

  @Test
  void ambiguousStrategyClassErrorListsBoth() {
    String body = "class Sample " + SUPPLIER + " { public String get() { return null; } }";

    CompileReply reply =
        Compiled.reply(
            new CompilerSource("Sample.java", "package a; " + body),
            new CompilerSource("Sample.java", "package b; " + body));

    List<SourceDiagnostic> diagnostics = ((CompileReply.Invalid) reply).diagnostics();
    assertThat(diagnostics)
        .singleElement()
        .extracting(SourceDiagnostic::en)
        .asString()
        .contains("a.Sample, b.Sample");
  }

  private static CompilerSource util(String name) {
    return new CompilerSource(
        "Util.java",
        "package %s; public class Util { public static String name() { return \"%1$s\"; } }"
            .formatted(name));
  }
}
