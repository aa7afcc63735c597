package dev.faultline.custom.api;

/// A solution with a class for each kind of node, such as a client and a server.
///
/// The exercise's interface declares a method for each kind, which returns a new object of your
/// class for that kind. That object receives the node's callbacks; the factory receives none. Every
/// start of a node gets a new factory, so nodes cannot share its fields.
public interface RoleFactory extends Node {
  /// The program for a node of `kind` that is starting. The exercise's interface implements this.
  Node forKind(String kind);
}
