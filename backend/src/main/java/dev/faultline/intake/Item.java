package dev.faultline.intake;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/// Something that was handed in, as it was found. A zip file is a folder.
public sealed interface Item {

  /// As its owner called it.
  String name();

  /// The same item under another name.
  default Item renamed(String name) {
    return switch (this) {
      case Java(_, Instant changedAt, String text) -> new Java(name, changedAt, text);
      case Folder(_, List<Item> items) -> new Folder(name, items);
      case Metadata(_, String text) -> new Metadata(name, text);
      case Other _ -> new Other(name);
      case Closed(_, Unread why) -> new Closed(name, why);
    };
  }

  /// A file with Java source.
  ///
  /// @param changedAt when it was last changed, as far as its folder knows
  record Java(String name, Instant changedAt, String text) implements Item {}

  /// What stands in a folder, by name.
  record Folder(String name, List<Item> items) implements Item {
    public Folder {
      items = items.stream().sorted(Comparator.comparing(Item::name)).toList();
    }
  }

  /// What a learning platform says about submissions: a Blackboard receipt, or Gradescope's list.
  record Metadata(String name, String text) implements Item {}

  /// A file of another kind.
  record Other(String name) implements Item {}

  /// What could not be looked into.
  record Closed(String name, Unread why) implements Item {}
}
