package dev.faultline.grader.verify;

/// The JDK's functional interfaces whose default methods compose new functions. The meter calls
/// these as the JDK has them, so that no class may have its own.
public final class JdkFunctionalInterfaces {

  private JdkFunctionalInterfaces() {}

  /// Whether `name`, an internal one, is such an interface.
  public static boolean isOne(String name) {
    return name.startsWith("java/util/function/") || name.equals("java/util/Comparator");
  }
}
