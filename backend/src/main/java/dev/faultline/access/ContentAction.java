package dev.faultline.access;

/// What a requester wants to do with an item. Every action includes viewing it.
public enum ContentAction {
  /// Read it, answer it, or keep a draft of it.
  VIEW,
  /// Execute a visitor's code against it.
  RUN,
  /// See a solution of it.
  REVEAL
}
