import com.sun.source.util.JavacTask;
import com.sun.source.util.Plugin;
import java.lang.reflect.Field;

/// Runs Error Prone from the class loader of Maven's compiler plugin, which all modules share.
///
/// javac makes a new loader for the processor path in each compilation. Error Prone would then be
/// loaded and JIT-compiled twice per module, which takes longer than most modules' checks.
public final class SharedErrorProne implements Plugin {
  @Override
  public String getName() {
    return "ErrorProne";
  }

  @Override
  public void init(JavacTask task, String... arguments) {
    ClassLoader shared = Thread.currentThread().getContextClassLoader();
    try {
      setProcessorLoader(task, shared);
      shared
          .loadClass("com.google.errorprone.ErrorProneJavacPlugin")
          .asSubclass(Plugin.class)
          .getConstructor()
          .newInstance()
          .init(task, arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "Error Prone cannot be shared; build without the profile shared-error-prone", e);
    }
  }

  /// Error Prone looks for NullAway in that loader.
  private static void setProcessorLoader(JavacTask task, ClassLoader loader)
      throws ReflectiveOperationException {
    Object context = task.getClass().getMethod("getContext").invoke(task);
    Class<?> type = Class.forName("com.sun.tools.javac.processing.JavacProcessingEnvironment");
    Field field = type.getDeclaredField("processorClassLoader");
    field.setAccessible(true);
    field.set(type.getMethod("instance", context.getClass()).invoke(null, context), loader);
  }
}
