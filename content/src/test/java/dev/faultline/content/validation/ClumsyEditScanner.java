package dev.faultline.content.validation;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import dev.faultline.content.validation.ClumsyEdit.Kind;
import dev.faultline.grader.SourceMutation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/// Lists the clumsy edits of one source file. It only parses the source and goes by names, so some
/// edits do not compile.
final class ClumsyEditScanner {

  private static final String SENDS = "send\\w*|reply|broadcast|replicate|forward|ask|call";
  private static final String TIMERS = "setTimer|after|schedule\\w*";
  private static final String REMOVALS = "clear|remove\\w*|poll\\w*";

  private final int file;
  private final String text;
  private final CompilationUnitTree unit;
  private final SourcePositions positions;
  private final Set<ClumsyEdit> edits = new LinkedHashSet<>();

  private ClumsyEditScanner(int file, String text, JavacTask task) throws IOException {
    this.file = file;
    this.text = text;
    unit = task.parse().iterator().next();
    positions = Trees.instance(task).getSourcePositions();
  }

  /// The edits of the file with the index `file`, in a fixed order.
  static List<ClumsyEdit> scan(int file, String text) {
    var source = SimpleJavaFileObject.forSource(URI.create("string:///Strategy.java"), text);
    var task =
        ToolProvider.getSystemJavaCompiler()
            .getTask(null, null, null, List.of("-proc:none"), null, List.of(source));
    try {
      ClumsyEditScanner scanner = new ClumsyEditScanner(file, text, (JavacTask) task);
      find(Tree.class, scanner.unit).forEach(scanner::edit);
      return List.copyOf(scanner.edits);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void edit(Tree tree) {
    switch (tree) {
      case ClassTree type -> editClass(type);
      case MethodTree method when hasResultAndBody(method) -> editMethod(method);
      case LiteralTree it when it.getValue() instanceof Number n && n.longValue() >= 1000 ->
          changeUnit(it);
      case MethodInvocationTree it when name(it).matches(".*(Micros|Millis|Seconds)") ->
          changeUnit(it);
      case MethodInvocationTree it when name(it).matches("size|length|index|.*Index") ->
          shiftByOne(it);
      case ArrayAccessTree it -> shiftByOne(it.getIndex());
      case BinaryTree it -> editOperator(it);
      case ForLoopTree it when !it.getUpdate().isEmpty() ->
          add(Kind.STUCK_LOOP, replace(it.getUpdate().getFirst(), ""));
      case WhileLoopTree it -> add(Kind.STUCK_LOOP, replace(it.getStatement(), "{}"));
      case IfTree it when it.getElseStatement() == null -> editGuard(it);
      default -> {}
    }
  }

  private void editClass(ClassTree type) {
    List<MethodTree> callbacks =
        members(MethodTree.class, type).filter(ClumsyEditScanner::isCallback).toList();
    addCalls(Kind.EXTRA_SEND, calls(type, SENDS), type, callbacks);
    addCalls(Kind.EXTRA_TIMER, calls(type, TIMERS), type, callbacks);
    callbacks.forEach(this::passOnArgument);
    members(VariableTree.class, type)
        .filter(field -> !field.getModifiers().getFlags().contains(Modifier.STATIC))
        .forEach(field -> {
          String print = "System.out.println(\"%1$s = \" + %1$s);".formatted(field.getName());
          add(Kind.PRINTED_FIELD, callbacks.stream().map(it -> prepend(it, print)).toList());
          add(
              Kind.NEVER_CLEARED,
              calls(type, REMOVALS).stream()
                  .filter(it -> code(it).startsWith(field.getName() + "."))
                  .map(it -> replace(it, SourceMutation.DELETED))
                  .toList());
        });
  }

  /// Duplicates each call, and copies it into the callbacks that have its variables.
  private void addCalls(
      Kind kind, List<ExpressionStatementTree> calls, ClassTree type, List<MethodTree> callbacks) {
    List<String> locals = new ArrayList<>(names(find(VariableTree.class, type).stream()));
    locals.removeAll(names(members(VariableTree.class, type)));
    for (ExpressionStatementTree call : calls) {
      add(kind, replace(call, "{ %1$s %1$s }".formatted(code(call))));
      List<String> needed =
          find(IdentifierTree.class, call).stream()
              .map(it -> it.getName().toString())
              .filter(locals::contains)
              .toList();
      callbacks.stream()
          .filter(it -> names(it.getParameters().stream()).containsAll(needed))
          .forEach(it -> add(kind, prepend(it, code(call))));
    }
  }

  /// Makes a handler echo its message, or set its timer again.
  private void passOnArgument(MethodTree callback) {
    List<String> names = names(callback.getParameters().stream());
    if (names.size() == 3 && code(callback.getParameters().getFirst()).startsWith("NodeId ")) {
      String send = "%s.send(%s, %s);".formatted(names.get(2), names.get(0), names.get(1));
      add(Kind.EXTRA_SEND, prepend(callback, send));
    } else if (names.size() == 2 && callback.getName().contentEquals("onTimer")) {
      String timer = "%s.setTimer(10_000, %s);".formatted(names.get(1), names.get(0));
      add(Kind.EXTRA_TIMER, prepend(callback, timer));
    }
  }

  private void editMethod(MethodTree method) {
    String stub =
        switch (code(method.getReturnType())) {
          case "void" -> "{}";
          case "boolean" -> "{ return false; }";
          case "int", "long", "double" -> "{ return 0; }";
          default -> "{ return null; }";
        };
    if (!method.getBody().getStatements().isEmpty()) {
      add(Kind.EMPTY_METHOD, replace(method.getBody(), stub));
    }
    // With a single statement, the result would be the stub again.
    if (stub.contains("null") && method.getBody().getStatements().size() > 1) {
      find(ReturnTree.class, method).stream()
          .filter(it -> !code(it).equals("return null;"))
          .forEach(it -> add(Kind.NULL_RESULT, replace(it, "return null;")));
    }
  }

  private void changeUnit(Tree time) {
    add(Kind.WRONG_UNIT, replace(time, "(" + code(time) + " / 1000)"));
    add(Kind.WRONG_UNIT, replace(time, "(" + code(time) + " * 1000)"));
  }

  private void shiftByOne(Tree index) {
    add(Kind.OFF_BY_ONE, replace(index, "(" + code(index) + " + 1)"));
    add(Kind.OFF_BY_ONE, replace(index, "(" + code(index) + " - 1)"));
  }

  private void editOperator(BinaryTree tree) {
    String left = code(tree.getLeftOperand());
    String right = code(tree.getRightOperand());
    switch (tree.getKind()) {
      case LESS_THAN -> add(Kind.OFF_BY_ONE, replace(tree, left + " <= " + right));
      case LESS_THAN_EQUAL -> add(Kind.OFF_BY_ONE, replace(tree, left + " < " + right));
      case GREATER_THAN -> add(Kind.OFF_BY_ONE, replace(tree, left + " >= " + right));
      case GREATER_THAN_EQUAL -> add(Kind.OFF_BY_ONE, replace(tree, left + " > " + right));
      case PLUS, MINUS -> {
        if (right.equals("1")) {
          add(Kind.OFF_BY_ONE, replace(tree, left));
        }
      }
      default -> {}
    }
  }

  /// Drops an early exit. Any other `if` loses its condition, or becomes a `while`.
  private void editGuard(IfTree guard) {
    StatementTree body = guard.getThenStatement();
    if (code(body).matches(".*\\b(return|continue|break|throw)\\b.*")) {
      add(Kind.DROPPED_GUARD, replace(guard, SourceMutation.DELETED));
    } else {
      add(Kind.DROPPED_GUARD, replace(guard.getCondition(), "(true)"));
      add(Kind.STUCK_LOOP, change(start(guard), start(guard) + "if".length(), "while"));
    }
  }

  private void add(Kind kind, SourceMutation change) {
    add(kind, List.of(change));
  }

  private void add(Kind kind, List<SourceMutation> changes) {
    if (!changes.isEmpty()) {
      edits.add(new ClumsyEdit(kind, changes));
    }
  }

  private SourceMutation prepend(MethodTree method, String statement) {
    int afterBrace = start(method.getBody()) + 1;
    return change(afterBrace, afterBrace, " " + statement);
  }

  private SourceMutation replace(Tree tree, String code) {
    return change(start(tree), (int) positions.getEndPosition(unit, tree), code);
  }

  private SourceMutation change(int from, int to, String code) {
    return new SourceMutation(file, (int) unit.getLineMap().getLineNumber(from), from, to, code);
  }

  private int start(Tree tree) {
    return (int) positions.getStartPosition(unit, tree);
  }

  /// The source of `tree`, on one line.
  private String code(Tree tree) {
    return text.substring(start(tree), (int) positions.getEndPosition(unit, tree))
        .replaceAll("( // .*)?\\R\\s*", " ");
  }

  private static boolean hasResultAndBody(MethodTree method) {
    return method.getReturnType() != null && method.getBody() != null;
  }

  private static boolean isCallback(MethodTree method) {
    return hasResultAndBody(method)
        && (method.getModifiers().getFlags().contains(Modifier.PUBLIC)
            || method.getName().toString().matches("on[A-Z].*"));
  }

  private static List<ExpressionStatementTree> calls(Tree root, String namePattern) {
    return find(ExpressionStatementTree.class, root).stream()
        .filter(it ->
            it.getExpression() instanceof MethodInvocationTree call
                && name(call).matches(namePattern))
        .toList();
  }

  private static String name(MethodInvocationTree call) {
    return call.getMethodSelect() instanceof MemberSelectTree member
        ? member.getIdentifier().toString()
        : call.getMethodSelect().toString();
  }

  private static List<String> names(Stream<? extends VariableTree> variables) {
    return variables.map(it -> it.getName().toString()).toList();
  }

  private static <T extends Tree> Stream<T> members(Class<T> kind, ClassTree type) {
    return type.getMembers().stream().filter(kind::isInstance).map(kind::cast);
  }

  private static <T extends Tree> List<T> find(Class<T> kind, Tree root) {
    List<T> found = new ArrayList<>();
    new TreeScanner<@Nullable Void, @Nullable Void>() {
      @Override
      public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
        if (kind.isInstance(tree)) {
          found.add(kind.cast(tree));
        }
        return super.scan(tree, null);
      }
    }.scan(root, null);
    return found;
  }
}
