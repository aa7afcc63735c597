package dev.faultline.grader;

import dev.faultline.grader.process.JailStatus;
import dev.faultline.grader.process.ProcessJail;
import dev.faultline.runner.ProcessReadyMessage;
import dev.faultline.runner.jail.JailPathGrant;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// A jail with some defences disabled: weakened classes precede the real ones on the class path.
final class WeakJail implements ProcessJail {

  private static final String CLASS_PATH = "-cp";

  private final ProcessJail delegate = ProcessJail.system();
  private final boolean hasOuterLayer;
  private final boolean hasIntactRunners;
  private final Path classes;

  WeakJail(Set<Weakness> weaknesses) {
    hasOuterLayer = !weaknesses.contains(Weakness.OUTER_LANDLOCK);
    hasIntactRunners = weaknesses.equals(Set.of(Weakness.VERIFIER));
    classes = archive(weaknesses);
  }

  @Override
  public Process start(ProcessBuilder builder, Policy policy) throws IOException {
    if (hasIntactRunners && policy.program().equals("runner")) {
      return delegate.start(builder, policy);
    }
    List<String> command = new ArrayList<>(builder.command());
    command.removeIf(option -> option.startsWith("-XX:AOTCache=")); // It has the real classes.
    int at = command.indexOf(CLASS_PATH) + 1;
    command.set(at, classes + ":" + command.get(at));
    builder.command(command);
    List<JailPathGrant> grants = new ArrayList<>(policy.grants());
    grants.add(JailPathGrant.read(classes));
    return hasOuterLayer
        ? delegate.start(builder, new Policy(policy.program(), grants, policy.niceness()))
        : builder.start();
  }

  @Override
  public JailStatus status() {
    return delegate.status();
  }

  @Override
  public JailStatus status(Duration timeout) throws InterruptedException {
    return delegate.status(timeout);
  }

  @Override
  public List<String> arguments() {
    return delegate.arguments();
  }

  @Override
  public void onReady(String program, ProcessReadyMessage readiness) {
    delegate.onReady(program, readiness);
  }

  private static Path archive(Set<Weakness> weaknesses) {
    Map<String, List<Weakness>> byOwner =
        weaknesses.stream()
            .filter(weakness -> !weakness.owner().isEmpty())
            .collect(Collectors.groupingBy(Weakness::owner, TreeMap::new, Collectors.toList()));
    try {
      Path jar = Files.createTempFile("weak-", ".jar");
      jar.toFile().deleteOnExit();
      try (OutputStream out = Files.newOutputStream(jar);
          ZipOutputStream zip = new ZipOutputStream(out)) {
        zip.putNextEntry(new ZipEntry("META-INF/"));
        for (Map.Entry<String, List<Weakness>> each : byOwner.entrySet()) {
          zip.putNextEntry(new ZipEntry(each.getKey() + ".class"));
          zip.write(Weakness.weaken(each.getKey(), each.getValue()));
        }
      }
      return jar;
    } catch (IOException e) {
      throw new UncheckedIOException("weakened classes cannot be written", e);
    }
  }
}
