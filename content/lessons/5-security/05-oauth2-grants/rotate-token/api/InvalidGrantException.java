package api;

/// The final answer to a client: its user must sign in again.
public class InvalidGrantException extends RuntimeException {}
