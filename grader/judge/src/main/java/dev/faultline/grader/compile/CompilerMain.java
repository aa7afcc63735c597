package dev.faultline.grader.compile;

import dev.faultline.grader.meter.MeteredJdkIndex;
import dev.faultline.runner.IpcFrame;
import dev.faultline.runner.JailSelfTest;
import dev.faultline.runner.ProcessReadyMessage;
import dev.faultline.runner.jail.InProcessJail;
import dev.faultline.runner.jail.JailLayer;
import java.io.BufferedInputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;

/// The main class of a compiler process: says READY, and answers one request after another. It
/// warms up while nothing is asked: for one round, and for all where it is told to.
public final class CompilerMain {

  /// Deep enough for what people write; what is deeper is refused.
  private static final long STACK_BYTES = 16L << 20;

  /// After so many rounds javac is about as fast as it gets.
  private static final int WARM_UP_ROUNDS = 15;

  /// All rounds but the first wait so long: they take seconds of a processor, which a server needs
  /// for its start.
  private static final Duration BEFORE_WARM_UP = Duration.ofSeconds(10);

  /// The argument with which it warms up and ends, so that an AOT cache is written.
  public static final String TRAIN = "train";

  /// So many rounds load what compiling loads.
  private static final int TRAINING_ROUNDS = 5;

  private final InputStream in;
  private final OutputStream out;
  private final CompilePipeline pipeline = new CompilePipeline(shadows());
  private final CompileRequestHandler answers = new CompileRequestHandler(pipeline);
  private final long bornNanos = System.nanoTime();
  private int rounds = 1;
  private int warmedUp;

  private CompilerMain(InputStream in, OutputStream out) {
    this.in = in;
    this.out = out;
  }

  public static void main(String[] arguments) throws InterruptedException {
    InputStream in = new BufferedInputStream(new FileInputStream(FileDescriptor.in));
    OutputStream out = new FileOutputStream(FileDescriptor.out);
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    boolean isTraining = List.of(arguments).contains(TRAIN);
    CompilerMain compiler = new CompilerMain(in, out);
    boolean isJailed = InProcessJail.isAskedFor(arguments);
    Runnable work = isTraining ? compiler::train : () -> compiler.serve(isJailed);
    Thread thread = new Thread(null, work, "compiler", STACK_BYTES);
    thread.start();
    thread.join();
  }

  /// The metered collections are on the class path, where runners have them too.
  private static MeteredJdkIndex shadows() {
    InputStream index = CompilerMain.class.getResourceAsStream("/" + MeteredJdkIndex.INDEX);
    if (index == null) {
      throw new IllegalStateException("the metered collections are not on the class path");
    }
    return MeteredJdkIndex.read(index);
  }

  private void train() {
    // Linked, and never put up: who trains writes a file and starts a process at its end.
    InProcessJail.prepare(InProcessJail.Inmate.HELPER);
    for (int i = 0; i < TRAINING_ROUNDS; i++) {
      CompilerWarmupSources.ALL.forEach(sample -> answers.answer(sample).reply().toFrame());
      try {
        pipeline.readAhead();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void serve(boolean isJailed) {
    try {
      List<JailLayer> layers =
          isJailed ? InProcessJail.prepare(InProcessJail.Inmate.HELPER).close() : List.of();
      // The first compilation loads javac, which must not count against a submission's time limit.
      compileNextSample();
      new ProcessReadyMessage(layers).toFrame().writeTo(out);
      boolean isSound = true;
      while (isSound) {
        warmUpWhileIdle();
        Optional<IpcFrame> frame = JailSelfTest.passThenRead(in, out);
        isSound = frame.isPresent() && answer(frame.get());
      }
    } catch (IOException | InterruptedException e) {
      // The supervisor is gone, and nobody is left to hear of it.
      Runtime.getRuntime().halt(1);
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  private boolean answer(IpcFrame frame) throws IOException {
    if (frame.type() == IpcFrame.Type.REHEARSE) {
      rounds = WARM_UP_ROUNDS;
      return true;
    }
    if (frame.type() == IpcFrame.Type.READ_AHEAD) {
      if (in.available() == 0) {
        pipeline.readAhead();
      }
      return true;
    }
    CompileRequestHandler.Answer answer = answers.answer(CompileRequest.from(frame));
    answer.reply().toFrame().writeTo(out);
    return answer.isSound();
  }

  /// Goes on warming up where it was last interrupted.
  private void warmUpWhileIdle() throws IOException, InterruptedException {
    int all = rounds * CompilerWarmupSources.ALL.size();
    if (warmedUp == all || in.available() > 0) {
      return;
    }
    Thread listener = Thread.ofPlatform().daemon().start(new FutureTask<>(this::peek));
    while (warmedUp < all && !listener.join(pause())) {
      compileNextSample();
      if (warmedUp > CompilerWarmupSources.ALL.size()
          && warmedUp % CompilerWarmupSources.ALL.size() == 0) {
        pipeline.readAhead();
      }
    }
    listener.join();
  }

  private void compileNextSample() {
    List<CompileRequest> samples = CompilerWarmupSources.ALL;
    answers.answer(samples.get(warmedUp % samples.size())).reply().toFrame();
    warmedUp++;
  }

  /// Until the next sample is compiled.
  private Duration pause() {
    long left = BEFORE_WARM_UP.minusNanos(System.nanoTime() - bornNanos).toMillis();
    return Duration.ofMillis(warmedUp < CompilerWarmupSources.ALL.size() ? 0 : Math.max(0, left));
  }

  /// Waits until something comes or the pipe is closed, and leaves it to be read.
  private int peek() throws IOException {
    in.mark(1);
    int next = in.read();
    in.reset();
    return next;
  }
}
