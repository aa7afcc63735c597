package dev.faultline.engine.store;

import dev.faultline.api.Payload;
import dev.faultline.sim.Phrase;

/// What clients of a database ask for.
sealed interface Wish extends Payload {

  /// A transaction, which begins with its first change, adds `amount` to the balance of a page.
  record Add(int transaction, int page, long amount) implements Wish {}

  /// A transaction commits.
  record Commit(int transaction) implements Wish {}

  /// A transaction gives up.
  record Abort(int transaction) implements Wish {}

  /// Old parts of the log are to be thrown away.
  record Checkpoint() implements Wish {}

  /// The most digits of the number of a transaction or a page.
  int DIGITS = 9;

  int DIGITS_OF_AN_AMOUNT = 15;

  String CHECKPOINT = "checkpoint";

  /// What `what` of an operation says, such as `T1 p0 +30`, `T1 commit`, `T1 abort` or
  /// `checkpoint`.
  ///
  /// @throws IllegalArgumentException when it is none of these
  static Wish of(String what) {
    if (what.equals(CHECKPOINT)) {
      return new Checkpoint();
    }
    Phrase phrase = new Phrase(what);
    Wish wish = ofTransaction((int) phrase.after("T").number(DIGITS), phrase);
    if (!phrase.isUnderstood()) {
      throw new IllegalArgumentException(
          "'%s' is nothing to ask a database for; write T1 p0 +30, T1 commit, T1 abort or checkpoint"
              .formatted(what));
    }
    return wish;
  }

  private static Wish ofTransaction(int transaction, Phrase rest) {
    if (rest.takes(" commit")) {
      return new Commit(transaction);
    }
    if (rest.takes(" abort")) {
      return new Abort(transaction);
    }
    int page = (int) rest.after(" p").number(DIGITS);
    long amount =
        rest.takes(" -")
            ? -rest.number(DIGITS_OF_AN_AMOUNT)
            : rest.after(" +").number(DIGITS_OF_AN_AMOUNT);
    return new Add(transaction, page, amount);
  }

  /// As an operation says it.
  default String what() {
    return switch (this) {
      case Add(int transaction, int page, long amount) ->
          "T" + transaction + " p" + page + (amount < 0 ? " " : " +") + amount;
      case Commit(int transaction) -> "T" + transaction + " commit";
      case Abort(int transaction) -> "T" + transaction + " abort";
      case Checkpoint() -> CHECKPOINT;
    };
  }
}
