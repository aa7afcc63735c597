package api;

/// The service of the specs in tests, with what it calls.
public interface Till {

  long sell(long saleId);

  void onSold(long saleId);

  /// A remote service and a broker.
  interface Bank {
    long book(long saleId);

    void sold(long saleId);
  }

  /// A call of [Bank] has timed out.
  final class Timeout extends RuntimeException {}
}
