package dev.faultline.sim.kit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One element of a compiled [OperationCodec] template. In all methods, `values` holds the
/// components of the record, and `written[i]` counts how often component `i` has been written.
sealed interface OperationTemplatePart {

  /// Parses this part into `values`. The cursor and `values` are undefined after false.
  boolean read(TextCursor cursor, @Nullable Object[] values);

  void write(Object[] values, int[] written, StringBuilder text);

  /// Whether omitting this part would lose a value.
  boolean isNeeded(Object[] values, int[] written);

  /// The expected form, for an error message.
  String describe();

  String example();

  /// Text that appears unchanged.
  record Literal(String example) implements OperationTemplatePart {

    @Override
    public boolean read(TextCursor cursor, @Nullable Object[] values) {
      return cursor.skip(example);
    }

    @Override
    public void write(Object[] values, int[] written, StringBuilder text) {
      text.append(example);
    }

    @Override
    public boolean isNeeded(Object[] values, int[] written) {
      return false;
    }

    @Override
    public String describe() {
      return example;
    }
  }

  /// The record component at `index`, or its next element if it is a list.
  record Placeholder(int index, String name, boolean isList, OperationValueFormat format)
      implements OperationTemplatePart {

    @Override
    public boolean read(TextCursor cursor, @Nullable Object[] values) {
      Object value = format.read(cursor);
      if (value != null && isList) {
        // Copied, because an optional part that fails later restores the previous list.
        List<Object> longer = new ArrayList<>((List<?>) Objects.requireNonNull(values[index]));
        longer.add(value);
        value = Collections.unmodifiableList(longer);
      }
      values[index] = value;
      return value != null;
    }

    @Override
    public void write(Object[] values, int[] written, StringBuilder text) {
      int next = written[index]++;
      if (!isList) {
        format.write(values[index], text);
      } else if (values[index] instanceof List<?> list && next < list.size()) {
        format.write(list.get(next), text);
      }
    }

    @Override
    public boolean isNeeded(Object[] values, int[] written) {
      return isList
          ? written[index] < ((List<?>) values[index]).size()
          : written[index] == 0 && !values[index].equals(format.absent());
    }

    @Override
    public String describe() {
      return format.describe(name);
    }

    @Override
    public String example() {
      return format.example();
    }
  }

  /// Parts that follow each other.
  record Sequence(List<OperationTemplatePart> parts) implements OperationTemplatePart {

    @Override
    public boolean read(TextCursor cursor, @Nullable Object[] values) {
      for (int i = 0; i < parts.size(); i++) {
        if (!parts.get(i).read(cursor, values)) {
          return false;
        }
      }
      return true;
    }

    @Override
    public void write(Object[] values, int[] written, StringBuilder text) {
      for (int i = 0; i < parts.size(); i++) {
        parts.get(i).write(values, written, text);
      }
    }

    @Override
    public boolean isNeeded(Object[] values, int[] written) {
      for (OperationTemplatePart part : parts) {
        if (part.isNeeded(values, written)) {
          return true;
        }
      }
      return false;
    }

    @Override
    public String describe() {
      return parts.stream().map(OperationTemplatePart::describe).collect(Collectors.joining());
    }

    @Override
    public String example() {
      return parts.stream().map(OperationTemplatePart::example).collect(Collectors.joining());
    }
  }

  /// A part that may be omitted, and that appears any number of times if it `repeats`.
  record OptionalPart(OperationTemplatePart body, boolean repeats)
      implements OperationTemplatePart {

    @Override
    public boolean read(TextCursor cursor, @Nullable Object[] values) {
      int start;
      do {
        start = cursor.position;
        @Nullable Object[] before = values.clone();
        if (!body.read(cursor, values)) {
          cursor.position = start;
          System.arraycopy(before, 0, values, 0, values.length);
        }
      } while (repeats && cursor.position > start);
      return true;
    }

    @Override
    public void write(Object[] values, int[] written, StringBuilder text) {
      boolean isAllowed = true;
      while (isAllowed && body.isNeeded(values, written)) {
        body.write(values, written, text);
        isAllowed = repeats;
      }
    }

    @Override
    public boolean isNeeded(Object[] values, int[] written) {
      return body.isNeeded(values, written);
    }

    @Override
    public String describe() {
      return "[" + body.describe() + (repeats ? "]..." : "]");
    }

    @Override
    public String example() {
      return "";
    }
  }
}
