package dev.faultline.grader;

import dev.faultline.grader.compile.CompileReply;
import dev.faultline.grader.compile.CompileRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/// Caches the compiled classes of the most recent submissions. The same text comes again and again:
/// for *Run*, for *Submit*, for the second look, to be played with.
final class CompilationCache {

  private final long mostBytes;

  /// Those that were asked for longest ago come first.
  private final SequencedMap<CompileRequest, CompileReply.Compiled> kept = new LinkedHashMap<>();

  private long bytes;

  /// @param mostBytes of sources and classes together
  CompilationCache(long mostBytes) {
    this.mostBytes = mostBytes;
  }

  synchronized Optional<CompileReply.Compiled> of(CompileRequest request) {
    Optional<CompileReply.Compiled> found = Optional.ofNullable(kept.get(request));
    found.ifPresent(compiled -> kept.putLast(request, compiled));
    return found;
  }

  synchronized void keep(CompileRequest request, CompileReply.Compiled compiled) {
    if (kept.putIfAbsent(request, compiled) == null) {
      bytes += bytes(request, compiled);
    }
    while (bytes > mostBytes) {
      Map.Entry<CompileRequest, CompileReply.Compiled> oldest = kept.pollFirstEntry();
      bytes -= bytes(oldest.getKey(), oldest.getValue());
    }
  }

  private static long bytes(CompileRequest request, CompileReply.Compiled compiled) {
    return request.sources().stream()
            .mapToLong(it -> Character.BYTES * (long) it.text().length())
            .sum()
        + compiled.classes().stream().mapToLong(it -> it.bytes().length).sum();
  }
}
