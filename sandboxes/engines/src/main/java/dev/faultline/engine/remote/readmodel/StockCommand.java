package dev.faultline.engine.remote.readmodel;

import dev.faultline.api.Payload;
import dev.faultline.sim.kit.OperationCodec;
import java.util.regex.Pattern;

/// The operations of a plan.
sealed interface StockCommand extends Payload {

  OperationCodec<StockCommand> CODEC =
      OperationCodec.of(
          StockCommand.class,
          OperationCodec.of(ChangeStock.class, "change-stock {book} {change:escaped}"));

  /// The warehouse changes a book's stock. [StockEvent] describes `change`.
  record ChangeStock(String book, String change) implements StockCommand {

    static final Pattern WELL_FORMED = Pattern.compile("[-+=][0-9]{1,4}");

    int applyTo(int stock) {
      if (!WELL_FORMED.matcher(change).matches()) {
        return stock;
      }
      return change.startsWith("=")
          ? Integer.parseInt(change.substring(1))
          : stock + Integer.parseInt(change);
    }
  }

  /// A customer opens a book's page in the shop.
  record OpenPage(String book) implements StockCommand {}
}
