package dev.faultline.sim;

import java.util.List;
import java.util.stream.Stream;

/// The architecture that a panel draws: tiers or rings of nodes, the groups around them, and the
/// kind of each node.
///
/// ```java
/// Topology.EMPTY
///     .tier("c").tier("p").tier("b")
///     .kind(Kind.CLIENT, "c").kind(Kind.PROXY, "p")
///     .group(Boundary.HOST, Sentence.of("group.pod", 1), "c1", "p1")
/// ```
///
/// Nodes are selected by id (`c1`), or by an id without its number (`c` for `c1`, `c2` and so on).
/// A selector that matches no node is ignored, so one topology can serve runs with different nodes.
///
/// @param tiers from left to right, or from top to bottom on a phone. The remaining nodes follow,
///   in one tier for each role
/// @param kinds the first that selects a node applies; the default is [Kind#SERVICE]
/// @param links drawn even if no message uses them
/// @param sections frames around the widgets below the nodes
public record Topology(
    List<Tier> tiers,
    List<NodesOfKind> kinds,
    List<Group> groups,
    List<Link> links,
    List<Section> sections) {

  /// Declares nothing: the nodes of each role form a tier.
  public static final Topology EMPTY =
      new Topology(List.of(), List.of(), List.of(), List.of(), List.of());

  /// An empty place in a tier. Tiers with the same number of places are aligned.
  public static final String GAP = "-";

  public Topology {
    tiers = List.copyOf(tiers);
    kinds = List.copyOf(kinds);
    groups = List.copyOf(groups);
    links = List.copyOf(links);
    sections = List.copyOf(sections);
  }

  /// What a node or a section is, which decides its shape and symbol.
  public enum Kind {
    /// An application or a browser that makes requests.
    CLIENT,
    PHONE,
    PERSON,
    ATTACKER,
    SERVICE,
    /// A proxy, gateway or load balancer.
    PROXY,
    /// A database or a disk.
    DATABASE,
    /// A cache, or memory.
    CACHE,
    /// A broker or a queue.
    QUEUE,
    /// A coordinator, registry or control plane.
    CONTROLLER
  }

  /// What a group is, which decides its frame.
  public enum Boundary {
    /// A process, pod or machine.
    HOST,
    /// A zone or region.
    ZONE,
    /// A trust boundary.
    TRUST
  }

  /// Nodes side by side, or in a circle.
  public record Tier(List<String> nodes, boolean isRing) {}

  /// The kind of some nodes.
  public record NodesOfKind(Kind kind, List<String> nodes) {}

  /// A labelled frame around neighbouring nodes, which may be in several tiers.
  public record Group(Boundary boundary, Sentence label, List<String> nodes) {}

  /// Links from each of the nodes `from` to each of the nodes `to`.
  public record Link(String from, String to) {}

  /// A part of the system that holds widgets, such as a disk.
  ///
  /// @param widgets the keys of their titles
  public record Section(Kind kind, Sentence label, List<String> widgets) {}

  /// This topology with one more tier.
  public Topology tier(String... nodes) {
    return new Topology(
        plus(tiers, new Tier(List.of(nodes), false)), kinds, groups, links, sections);
  }

  /// This topology with one more tier, whose nodes are peers in a circle.
  public Topology ring(String... nodes) {
    return new Topology(
        plus(tiers, new Tier(List.of(nodes), true)), kinds, groups, links, sections);
  }

  /// This topology with the kind of `nodes`.
  public Topology kind(Kind kind, String... nodes) {
    return new Topology(
        tiers, plus(kinds, new NodesOfKind(kind, List.of(nodes))), groups, links, sections);
  }

  /// This topology with a frame around `nodes`. Declare an inner group before the one around it.
  public Topology group(Boundary boundary, Sentence label, String... nodes) {
    return new Topology(
        tiers, kinds, plus(groups, new Group(boundary, label, List.of(nodes))), links, sections);
  }

  /// This topology with links that are drawn even if no message uses them.
  public Topology link(String from, String to) {
    return new Topology(tiers, kinds, groups, plus(links, new Link(from, to)), sections);
  }

  /// This topology with a frame around the widgets whose titles have the keys `widgets`.
  public Topology section(Kind kind, Sentence label, String... widgets) {
    return new Topology(
        tiers, kinds, groups, links, plus(sections, new Section(kind, label, List.of(widgets))));
  }

  /// Whether `selector` selects the node with the id `node`.
  public static boolean selects(String selector, String node) {
    return node.startsWith(selector)
        && (node.equals(selector) || selector.equals(node.replaceFirst("[0-9]+$", "")));
  }

  private static <T> List<T> plus(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }
}
