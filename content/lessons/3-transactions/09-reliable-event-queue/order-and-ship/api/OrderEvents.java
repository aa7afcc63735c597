package api;

/// The message broker. It does not take part in the database's transactions.
public interface OrderEvents {

  /// Publishes a message. Once this returns, the broker never loses it.
  ///
  /// @throws BrokerTimeoutException if it is unknown whether the broker has the message
  void placed(long orderId);
}
