package dev.faultline.tidy;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.Callable;

/// The result of a call, and how much the calling thread allocated during it. Allocation bounds the
/// heap that the call needs and, unlike elapsed time, does not depend on the machine's load.
public record Allocation<T>(T result, long bytes) {

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  public static <T> Allocation<T> of(Callable<T> call) throws Exception {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    T result = call.call();
    return new Allocation<>(result, THREADS.getCurrentThreadAllocatedBytes() - before);
  }

  public long mebibytes() {
    return bytes >> 20;
  }
}
