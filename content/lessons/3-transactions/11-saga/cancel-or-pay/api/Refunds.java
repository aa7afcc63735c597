package api;

/// The payment provider. Each call takes 200 ms.
public interface Refunds {

  /// Pays the order's price back, unless there is a refund with this key already.
  ///
  /// @param key up to 100 characters
  /// @throws RefundTimeoutException if the result is unknown
  void refund(String key, long orderId);
}
