package dev.faultline.grader.compile;

import dev.faultline.runner.ClassProbes;
import dev.faultline.runner.CompiledClassFile;
import dev.faultline.runner.FrameFieldReader;
import dev.faultline.runner.FrameFieldWriter;
import dev.faultline.runner.GradingJob;
import dev.faultline.runner.IpcFrame;
import dev.faultline.runner.MalformedFrameException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// What came of a compilation.
public sealed interface CompileReply {

  /// It may run.
  ///
  /// @param classes verified and metered
  /// @param remarks warnings
  record Compiled(List<CompiledClassFile> classes, List<SourceDiagnostic> remarks)
      implements CompileReply {

    public Compiled {
      classes = List.copyOf(classes);
      remarks = List.copyOf(remarks);
    }
  }

  /// It does not compile, or is not what was asked for.
  record Faulty(List<SourceDiagnostic> remarks) implements CompileReply {

    public Faulty {
      remarks = List.copyOf(remarks);
    }
  }

  /// It compiles, and uses what it may not.
  record Forbidden(List<SourceDiagnostic> remarks) implements CompileReply {

    public Forbidden {
      remarks = List.copyOf(remarks);
    }
  }

  /// The compiler process broke one of its own rules: our fault.
  ///
  /// @param what for operators
  record Broken(String what) implements CompileReply {}

  /// The code of the remark on a source for which the compiler's memory does not suffice.
  String TOO_BIG = "source.too-big-to-compile";

  /// Whether the compiler that replied this ends: it is not fit for another request.
  default boolean isLast() {
    return switch (this) {
      case Compiled _, Forbidden _ -> false;
      case Faulty(List<SourceDiagnostic> remarks) ->
          remarks.stream().anyMatch(remark -> remark.code().equals(TOO_BIG));
      case Broken _ -> true;
    };
  }

  /// The same with `more` remarks after its own.
  default CompileReply with(List<SourceDiagnostic> more) {
    if (more.isEmpty()) {
      return this;
    }
    UnaryOperator<List<SourceDiagnostic>> all =
        own -> Stream.concat(own.stream(), more.stream()).toList();
    return switch (this) {
      case Compiled(List<CompiledClassFile> classes, List<SourceDiagnostic> own) ->
          new Compiled(classes, all.apply(own));
      case Faulty(List<SourceDiagnostic> own) -> new Faulty(all.apply(own));
      case Forbidden(List<SourceDiagnostic> own) -> new Forbidden(all.apply(own));
      case Broken _ -> this;
    };
  }

  /// What a reply is, in a frame.
  enum Kind {
    COMPILED,
    FAULTY,
    FORBIDDEN,
    BROKEN
  }

  /// This reply in a frame.
  default IpcFrame toFrame() {
    FrameFieldWriter out = new FrameFieldWriter();
    switch (this) {
      case Compiled(List<CompiledClassFile> classes, List<SourceDiagnostic> remarks) -> {
        out.constant(Kind.COMPILED).integer(classes.size());
        classes.forEach(file -> file.probes().writeTo(out.string(file.name()).bytes(file.bytes())));
        SourceDiagnosticCodec.write(out, remarks);
      }
      case Faulty(List<SourceDiagnostic> remarks) ->
          SourceDiagnosticCodec.write(out.constant(Kind.FAULTY), remarks);
      case Forbidden(List<SourceDiagnostic> remarks) ->
          SourceDiagnosticCodec.write(out.constant(Kind.FORBIDDEN), remarks);
      case Broken(String what) -> out.constant(Kind.BROKEN).string(what);
    }
    return new IpcFrame(IpcFrame.Type.COMPILED, out.toBytes());
  }

  /// The reply that a frame carries.
  static CompileReply from(IpcFrame frame) throws MalformedFrameException {
    if (frame.type() != IpcFrame.Type.COMPILED) {
      throw new MalformedFrameException("a compiler's reply was due, not " + frame.type());
    }
    FrameFieldReader in = new FrameFieldReader(frame.payload());
    CompileReply reply =
        switch (in.constant(Kind.class)) {
          case COMPILED -> new Compiled(classes(in), SourceDiagnosticCodec.read(in));
          case FAULTY -> new Faulty(SourceDiagnosticCodec.read(in));
          case FORBIDDEN -> new Forbidden(SourceDiagnosticCodec.read(in));
          case BROKEN -> new Broken(in.string(IpcFrame.MAX_BYTES));
        };
    in.end();
    return reply;
  }

  private static List<CompiledClassFile> classes(FrameFieldReader in)
      throws MalformedFrameException {
    List<CompiledClassFile> classes = new ArrayList<>();
    for (int left = in.integer(0, GradingJob.MAX_CLASSES); left > 0; left--) {
      classes.add(
          new CompiledClassFile(
              in.string(IpcFrame.MAX_BYTES),
              in.bytes(IpcFrame.MAX_BYTES),
              ClassProbes.readFrom(in)));
    }
    return classes;
  }
}
