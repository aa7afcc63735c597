package dev.faultline.testing;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/// Leaves out the integration tests that belong to other slices than the one that CI runs.
///
/// A class's slice depends only on its name, so a new class moves no other. Tests that are left out
/// are not reported, not even as skipped.
public final class SliceFilter implements PostDiscoveryFilter {

  private static final TestTag INTEGRATION = TestTag.create("integration");
  private static final TestTag EVERY_SLICE = TestTag.create("every-slice");

  private final int index;
  private final int count;

  /// Includes every test, unless `./faultline test --slice` has set the properties.
  public SliceFilter() {
    this(
        Integer.getInteger("faultline.sliceIndex", 0),
        Integer.getInteger("faultline.sliceCount", 1));
  }

  SliceFilter(int index, int count) {
    this.index = index;
    this.count = count;
  }

  @Override
  public FilterResult apply(TestDescriptor test) {
    if (test.getTags().contains(INTEGRATION)
        && !test.getTags().contains(EVERY_SLICE)
        && test.getSource().orElse(null) instanceof MethodSource method) {
      return FilterResult.includedIf(sliceOf(method.getClassName()) == index);
    }
    return FilterResult.included("it runs in every slice");
  }

  private long sliceOf(String className) {
    CRC32 hash = new CRC32();
    hash.update(className.getBytes(StandardCharsets.UTF_8));
    return hash.getValue() % count;
  }
}
