package dev.faultline.engine.spring.spec;

/// Declares what each method of a remote interface does.
public interface RemoteBuilder {

  /// How long each call takes: no time unless this is called.
  RemoteBuilder takesMillis(int millis);

  /// `method` runs the statements of `sql` on the ledgers, in one transaction. In them, `:name`
  /// stands for a parameter. It returns the first column that its last statement selects.
  RemoteBuilder runs(String method, String sql);

  /// `method` publishes its arguments. A broker then calls the service's method `listener` with
  /// them, on either instance, and again until that returns.
  RemoteBuilder publishes(String method, String listener);
}
