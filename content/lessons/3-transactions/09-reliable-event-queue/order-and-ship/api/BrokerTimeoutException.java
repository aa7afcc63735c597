package api;

/// The broker did not answer in time.
public class BrokerTimeoutException extends RuntimeException {}
