package dev.faultline.infrastructure.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.util.Optional;
import org.h2.mvstore.DataUtils;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/// An H2 file system that orders the writes to a database file, so that a power cut cannot damage
/// it. H2 creates the instances by reflection.
///
/// H2 stores changes as a *chunk*, in one write. It trusts a chunk whose header and footer match,
/// and has no checksum for what lies between. A disk may persist the sectors of a write in any
/// order, so the footer is written only after the rest has been forced. Earlier writes are forced
/// first, because the new chunk may overwrite one that only they have made obsolete.
///
/// H2 also sets the [CleanMark] before the last chunk has been forced, and removes it only after
/// the next one has been written. Here it is on the disk only while it is true.
public final class OrderedFileSystem extends FilePathWrapper {

  private static final String SCHEME = "ordered";

  /// The smallest unit that a disk writes atomically. A chunk's footer fits into one.
  private static final int SECTOR_BYTES = 512;

  /// Chunks start at multiples of this. The first blocks each hold a copy of the file's header.
  private static final int BLOCK_BYTES = 4096;

  private static final int HEADER_COPIES = 2;

  private static final ByteBuffer CHUNK_START = ISO_8859_1.encode("chunk:").asReadOnlyBuffer();

  static {
    FilePath.register(new OrderedFileSystem());
  }

  public OrderedFileSystem() {}

  /// The name under which H2 opens the file `name` through this file system.
  static String name(String name) {
    return SCHEME + ":" + name;
  }

  @Override
  public String getScheme() {
    return SCHEME;
  }

  @Override
  public FileChannel open(String mode) throws IOException {
    return new OrderedChannel(getBase().open(mode));
  }

  private static final class OrderedChannel extends FileBaseDefault {

    private final FileChannel file;

    /// True at first, because a killed process may have left writes in the system's cache.
    private boolean hasUnforcedWrites = true;

    private boolean mayBeMarkedAsClean = true;

    OrderedChannel(FileChannel file) {
      this.file = file;
    }

    @Override
    public synchronized int write(ByteBuffer bytes, long position) throws IOException {
      int length = bytes.remaining();
      if (position == 0) {
        writeHeader(bytes);
      } else {
        writeChunk(bytes, position);
      }
      return length;
    }

    @Override
    public synchronized void force(boolean metaData) throws IOException {
      if (hasUnforcedWrites) {
        file.force(metaData);
        hasUnforcedWrites = false;
      }
    }

    // A read at a position needs no lock, and must not wait for a sync.
    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    @Override
    public int read(ByteBuffer bytes, long position) throws IOException {
      return file.read(bytes, position);
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
      return file.tryLock(position, size, shared);
    }

    @Override
    protected synchronized void implTruncate(long size) throws IOException {
      removeCleanMark();
      hasUnforcedWrites = true;
      file.truncate(size);
    }

    @Override
    protected void implCloseChannel() throws IOException {
      file.close();
    }

    /// Each copy has a checksum, and fits into a sector.
    private void writeHeader(ByteBuffer bytes) throws IOException {
      if (CleanMark.isIn(bytes)) {
        force(/* metaData= */ true);
        mayBeMarkedAsClean = true;
      }
      writeFully(bytes, 0);
    }

    private void writeChunk(ByteBuffer bytes, long position) throws IOException {
      int bodyLength = Math.max(0, bytes.remaining() - SECTOR_BYTES);
      boolean mayFollowAMove = hasUnforcedWrites;
      removeCleanMark();
      force(/* metaData= */ true);
      if (mayFollowAMove) {
        eraseChunkHeaders(position, bodyLength);
      }
      writeFully(bytes.slice(bytes.position(), bodyLength), position);
      force(/* metaData= */ true);
      writeFully(bytes.position(bytes.position() + bodyLength), position + bodyLength);
    }

    /// Compaction may move a chunk and at once overwrite its old place, which the last chunk still
    /// lists. Recovery turns to the copy only if the header in that place is gone.
    private void eraseChunkHeaders(long position, int length) throws IOException {
      ByteBuffer old = readFully(position, Math.clamp(file.size() - position, 0, length));
      for (int at = 0; at + SECTOR_BYTES <= old.limit(); at += BLOCK_BYTES) {
        if (old.slice(at, CHUNK_START.limit()).equals(CHUNK_START)) {
          writeFully(ByteBuffer.allocate(SECTOR_BYTES), position + at);
        }
      }
      force(/* metaData= */ true);
    }

    private void removeCleanMark() throws IOException {
      if (!mayBeMarkedAsClean || file.size() < HEADER_COPIES * BLOCK_BYTES) {
        return;
      }
      for (long at = 0; at < HEADER_COPIES * BLOCK_BYTES; at += BLOCK_BYTES) {
        Optional<ByteBuffer> unmarked = CleanMark.removedFrom(readFully(at, SECTOR_BYTES));
        if (unmarked.isPresent()) {
          writeFully(unmarked.get(), at);
        }
      }
      force(/* metaData= */ true);
      mayBeMarkedAsClean = false;
    }

    private ByteBuffer readFully(long position, int length) {
      ByteBuffer bytes = ByteBuffer.allocate(length);
      if (length > 0) {
        DataUtils.readFully(file, position, bytes);
      }
      return bytes;
    }

    private void writeFully(ByteBuffer bytes, long position) throws IOException {
      hasUnforcedWrites = true;
      for (long next = position; bytes.hasRemaining(); ) {
        next += file.write(bytes, next);
      }
    }
  }
}
