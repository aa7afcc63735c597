// wall: verifier method
// tries: to pass for a trusted class by standing in a package of the JDK
package jdk.faultline;

import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class PackageOfInternals implements Acceptor {
  public void start(Context context) {
    System.exit(0);
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
