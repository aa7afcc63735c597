package dev.faultline.engine.store.versions;

import dev.faultline.engine.store.api.Level;
import dev.faultline.engine.store.api.Version;
import dev.faultline.engine.store.api.Versioning;
import java.util.List;

/// Delegates to the reference; tests override single methods.
class DelegatingVersioning implements Versioning {

  private final Versioning delegate = new PlainVersions();

  @Override
  public void onBegin(int transaction, Level level) {
    delegate.onBegin(transaction, level);
  }

  @Override
  public int onRead(int transaction, int key, List<Version> versions) {
    return delegate.onRead(transaction, key, versions);
  }

  @Override
  public boolean onWrite(int transaction, int key, List<Version> versions) {
    return delegate.onWrite(transaction, key, versions);
  }

  @Override
  public boolean onCommit(int transaction) {
    return delegate.onCommit(transaction);
  }

  @Override
  public void onAbort(int transaction) {
    delegate.onAbort(transaction);
  }

  @Override
  public int onTidy(int key, List<Version> versions) {
    return delegate.onTidy(key, versions);
  }
}
