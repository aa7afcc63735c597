package dev.faultline.sim.trace;

import dev.faultline.sim.Evidence;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.replay.ReplayableRun;
import java.util.HexFormat;
import java.util.List;

/// Writes a trace as JSON of version {@link Trace#FORMAT}.
///
/// ```json
/// {"format":1,"engine":"consensus","engineVersion":1,"role":"acceptor","family":"calm",
///  "nodes":["a0",…],
///  "events":[[timeMicros,"SEND",node,peer,cause,"Prepare","Prepare(…)"],…],
///  "digest":"0123456789abcdef","minimal":true,"replay":"…"}
/// ```
///
/// A shrunk run ends with whether it is minimal, and its replay. A run that a search found has no
/// replay, and ends with `"minimal":true,"searched":true`.
///
/// A failing run may have its [Evidence] after the digest. No seed is in it. Within one format,
/// fields are only added.
public final class TraceJson {

  private TraceJson() {}

  /// `trace` as JSON.
  public static String write(Trace trace) {
    return openObject(trace).append('}').toString();
  }

  /// `trace` as JSON, with the replay that reproduces it.
  public static String write(Trace trace, ReplayableRun replay, boolean isMinimal) {
    StringBuilder out = openObject(trace);
    out.append(",\n\"minimal\":").append(isMinimal);
    text(out.append(",\"replay\":"), replay.encode());
    return out.append('}').toString();
  }

  /// The trace of a shortest run that a search found, as JSON.
  public static String writeSearched(Trace trace) {
    return openObject(trace).append(",\n\"minimal\":true,\"searched\":true}").toString();
  }

  private static StringBuilder openObject(Trace trace) {
    StringBuilder out = new StringBuilder(256 + trace.events().size() * 96);
    out.append("{\"format\":").append(trace.format());
    text(out.append(",\"engine\":"), trace.engine());
    out.append(",\"engineVersion\":").append(trace.engineVersion());
    text(out.append(",\"role\":"), trace.role());
    text(out.append(",\"family\":"), trace.family());
    out.append(",\"nodes\":[");
    List<String> nodes = trace.nodes();
    for (int i = 0; i < nodes.size(); i++) {
      text(out.append(i == 0 ? "" : ","), nodes.get(i));
    }
    out.append("],\n\"events\":[");
    for (int i = 0; i < trace.events().size(); i++) {
      event(out.append(i == 0 ? "\n" : ",\n"), trace.events().get(i));
    }
    out.append("],\n\"digest\":");
    text(out, HexFormat.of().toHexDigits(trace.digest()));
    if (!trace.evidence().equals(Evidence.NONE)) {
      evidence(out, trace.evidence());
    }
    return out;
  }

  private static void evidence(StringBuilder out, Evidence evidence) {
    out.append(",\n\"evidence\":{\"missedDeadline\":").append(evidence.isMissedDeadline());
    out.append(",\"events\":")
        .append(evidence.events().toString().replace(" ", ""))
        .append(",\"calls\":[");
    for (int i = 0; i < evidence.calls().size(); i++) {
      Evidence.ClientCall call = evidence.calls().get(i);
      text(out.append(i == 0 ? "[" : ",[").append(call.node()).append(','), call.operation());
      out.append(',')
          .append(call.from())
          .append(',')
          .append(call.to())
          .append(',')
          .append(call.conflicts())
          .append(']');
    }
    out.append("]}");
  }

  private static void event(StringBuilder out, TraceEvent event) {
    out.append('[').append(event.timeMicros()).append(",\"").append(event.kind()).append("\",");
    out.append(event.node()).append(',').append(event.peer()).append(',').append(event.cause());
    text(out.append(','), event.type());
    text(out.append(','), event.content());
    out.append(']');
  }

  private static void text(StringBuilder out, String text) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '"' -> out.append("\\\"");
        case '\\' -> out.append("\\\\");
        case '\n' -> out.append("\\n");
        default -> {
          if (c < 0x20 || Character.isSurrogate(c) || c == 0x2028 || c == 0x2029) {
            out.append("\\u").append(HexFormat.of().toHexDigits((short) c));
          } else {
            out.append(c);
          }
        }
      }
    }
    out.append('"');
  }
}
