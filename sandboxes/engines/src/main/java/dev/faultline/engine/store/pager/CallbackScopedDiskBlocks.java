package dev.faultline.engine.store.pager;

import dev.faultline.api.Context;
import dev.faultline.api.Payload;
import dev.faultline.engine.store.api.Blocks;
import dev.faultline.engine.store.database.DiskBehavior;
import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.disk.DiskReadEvents;
import dev.faultline.sim.value.PayloadValues;
import java.util.Optional;

/// The blocks of a disk, accessible for the duration of one callback.
final class CallbackScopedDiskBlocks implements Blocks {

  /// Space for the pages of two commits, and two roots.
  private static final int SPARE_BLOCKS = 8;

  private static final int MAX_CHARACTERS = 250;

  private final Context context;
  private final int pages;
  private final int count;
  private final ShadowPagingCluster cluster;

  CallbackScopedDiskBlocks(Context context, int pages, ShadowPagingCluster cluster) {
    this.context = context;
    this.pages = pages;
    count = pages + SPARE_BLOCKS;
    this.cluster = cluster;
  }

  @Override
  public int pages() {
    return pages;
  }

  @Override
  public int count() {
    return count;
  }

  @Override
  public void write(int block, Payload content) {
    if (content != null) {
      checkSize(block, content);
    }
    if (block < 0 || block >= count) {
      cluster.monitor().reportOutOfRange(block, count);
    } else {
      context.disk().put(key(block), content);
    }
  }

  private static void checkSize(int block, Payload content) {
    String text = PayloadValues.render(content);
    long numbers = countNumbers(text);
    if (numbers > NUMBERS || text.length() > MAX_CHARACTERS) {
      throw new ApiMisuseException(
          "full-block",
          "write: %d numbers do not fit into block %d, which has room for %d"
              .formatted(numbers, block, NUMBERS),
          block,
          numbers,
          NUMBERS);
    }
  }

  /// Counts the numbers in `text`, except digits within names.
  private static int countNumbers(String text) {
    int numbers = 0;
    boolean isInWord = false;
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      boolean isDigit = next >= '0' && next <= '9';
      numbers += isDigit && !isInWord ? 1 : 0;
      isInWord = isDigit || next == '_' || (next < 128 && Character.isLetter(next));
    }
    return numbers;
  }

  @Override
  public Optional<Payload> read(int block) {
    if (block < 0 || block >= count) {
      return Optional.empty();
    }
    if (cluster.diskBehavior() == DiskBehavior.SHOWS_READS) {
      DiskReadEvents.show(context.disk(), key(block));
    }
    return context.disk().get(key(block));
  }

  @Override
  public void sync() {
    context.disk().sync();
  }

  @Override
  public void note(String line) {
    context.log(line);
  }

  static String key(int block) {
    return "b" + block;
  }
}
