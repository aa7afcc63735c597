package dev.faultline.grader.language;

import dev.faultline.grader.compile.CompileRequest;
import dev.faultline.grader.compile.CompilerSource;
import dev.faultline.grader.wording.GraderLocalizedText;
import dev.faultline.runner.ipc.FrameFieldReader;
import dev.faultline.runner.ipc.FrameFieldWriter;
import dev.faultline.runner.ipc.IpcFrame;
import dev.faultline.runner.ipc.MalformedFrameException;
import dev.faultline.sim.Sentence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// A request from the browser editor to the [LanguageService], such as for completions. It carries
/// all sources, so the service keeps no state for a learner.
///
/// @param code the learner's files, and the API of a custom exercise
/// @param newName for a rename; empty to check only whether the name can be renamed
/// @param apiDocs plain-text documentation, by a type's qualified name or by [#memberKey]
public record LanguageRequest(
    Action action,
    CompileRequest code,
    Cursor cursor,
    String newName,
    boolean isChinese,
    Map<String, String> apiDocs) {

  /// What the editor requests.
  public enum Action {
    COMPLETE,
    DIAGNOSE,
    HOVER,
    SIGNATURE,
    DEFINITION,
    USAGES,
    RENAME
  }

  /// A position in one of the learner's files.
  ///
  /// @param offset in UTF-16 code units, from 0
  public record Cursor(String file, int offset) {}

  /// The key of a member's documentation. The names of the parameters tell overloads apart.
  public static String memberKey(String type, String member, List<String> parameterNames) {
    return type + "#" + member + parameterNames;
  }

  /// The text of the file with the cursor.
  String text() {
    return code.sources().stream()
        .filter(it -> it.name().equals(cursor.file()))
        .findFirst()
        .orElseThrow()
        .text();
  }

  /// The code with the text that `rewrite` returns for each file.
  CompileRequest rewritten(Function<CompilerSource, String> rewrite) {
    List<CompilerSource> sources =
        code.sources().stream()
            .map(it -> new CompilerSource(it.name(), rewrite.apply(it)))
            .toList();
    return new CompileRequest(
        code.className(), code.strategyType(), sources, code.api(), code.unit(), code.dialect());
  }

  /// The text of `grader.editor.KEY` in the learner's language.
  String message(String key, Object... arguments) {
    return render(Sentence.of("grader.editor." + key, arguments));
  }

  String render(Sentence sentence) {
    return (isChinese ? GraderLocalizedText.ZH : GraderLocalizedText.EN).render(sentence);
  }

  IpcFrame toFrame() {
    FrameFieldWriter out = new FrameFieldWriter().integer(apiDocs.size());
    apiDocs.forEach((key, text) -> out.string(key).string(text));
    out.constant(action).bytes(code.toFrame().payload());
    out.string(cursor.file()).integer(cursor.offset()).string(newName).bool(isChinese);
    return new IpcFrame(IpcFrame.Type.REQUEST, out.toBytes());
  }

  static LanguageRequest from(IpcFrame frame) throws MalformedFrameException {
    int max = IpcFrame.MAX_BYTES;
    FrameFieldReader in = new FrameFieldReader(frame.payload());
    Map<String, String> docs = new LinkedHashMap<>();
    for (int left = in.integer(0, max); left > 0; left--) {
      docs.put(in.string(max), in.string(max));
    }
    return new LanguageRequest(
        in.constant(Action.class),
        CompileRequest.from(new IpcFrame(IpcFrame.Type.COMPILE, in.bytes(max))),
        new Cursor(in.string(max), in.integer(0, max)),
        in.string(max),
        in.bool(),
        docs);
  }
}
