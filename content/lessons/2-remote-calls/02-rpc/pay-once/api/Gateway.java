package api;

import java.util.List;

/// The payment provider. Each call takes 500 ms, and may throw [GatewayTimeoutException].
public interface Gateway {

  /// Charges the customer's card, unless there is a charge with this key already.
  ///
  /// @param key up to 100 characters
  /// @return true if there is a charge with this key; false if the card is declined
  boolean charge(String key, long orderId, int cents);

  /// Whether there is a charge with this key at present.
  boolean isCharged(String key);

  /// The order id of every charge so far.
  List<Long> statement();
}
