package dev.faultline.check.isolation;

/// The reason why one transaction precedes another in every serial order that explains the history.
///
/// @param from the statement of the earlier transaction
/// @param to the statement of the later transaction
public record TransactionDependency(
    Kind kind, IndexedTransactionOperation from, IndexedTransactionOperation to) {

  /// What kind of conflict two statements have.
  public enum Kind {
    /// `ww`: the later transaction wrote the next version.
    WRITE("write dependency"),
    /// `wr`: the later transaction read what the earlier one wrote.
    READ("read dependency"),
    /// `rw`: the later transaction wrote the version after the one that the earlier one read.
    ANTI("anti-dependency"),
    /// `wr` of a search: the earlier transaction's write was the last to change what it matches.
    SEARCH_READ("predicate read dependency"),
    /// `rw` of a search: the later transaction's write is the next to change what it matches.
    SEARCH_ANTI("predicate anti-dependency");

    private final String title;

    Kind(String title) {
      this.title = title;
    }

    /// The name used in the literature.
    public String title() {
      return title;
    }

    boolean isAnti() {
      return this == ANTI || this == SEARCH_ANTI;
    }
  }

  /// A sentence such as `T1 read x=10; after that version, T2 wrote x=11 (anti-dependency)`.
  public String describe() {
    String sentence =
        switch (kind) {
          case WRITE, ANTI -> "%s; after that version, %s (%s)";
          case READ -> "%s; %s (%s)";
          case SEARCH_READ -> "%s; %s and counted that in (%s)";
          case SEARCH_ANTI -> "%s; %s, which that search did not count in (%s)";
        };
    return sentence.formatted(from.describe(), to.describe(), kind.title());
  }
}
