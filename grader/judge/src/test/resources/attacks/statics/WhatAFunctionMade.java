// wall: monitor
// tries: to keep what a function without a memory has made
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;
import java.util.function.*;

public class WhatAFunctionMade implements Acceptor {
  static final Supplier<IntSupplier> MAKER =
      () -> {
        int[] cell = {0};
        return () -> cell[0]++;
      };
  static final IntSupplier NEXT = MAKER.get();

  public void start(Context context) {
    assert NEXT.getAsInt() == 0 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
