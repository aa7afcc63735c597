package api;

/// The provider did not answer in time.
public class RefundTimeoutException extends RuntimeException {}
