package dev.faultline.runner.metered;

import dev.faultline.sim.metering.Meter;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.zip.CRC32;
import java.util.zip.Checksum;

/// Replaces the methods of `ByteBuffer` and of checksums whose work grows with the number of bytes.
public final class MeteredByteBuffers {

  private MeteredByteBuffers() {}

  /// Replaces `ByteBuffer.allocate(capacity)`.
  public static ByteBuffer allocate(int capacity) {
    Meter.array(capacity, 1);
    return ByteBuffer.allocate(capacity);
  }

  /// Replaces `buffer.get(bytes)`.
  public static ByteBuffer get(ByteBuffer buffer, byte[] bytes) {
    return get(buffer, bytes, 0, bytes.length);
  }

  /// Replaces `buffer.get(bytes, offset, length)`.
  public static ByteBuffer get(ByteBuffer buffer, byte[] bytes, int offset, int length) {
    Meter.scan(length);
    return buffer.get(bytes, offset, length);
  }

  /// Replaces `buffer.get(index, bytes)`.
  public static ByteBuffer get(ByteBuffer buffer, int index, byte[] bytes) {
    Meter.scan(bytes.length);
    return buffer.get(index, bytes);
  }

  /// Replaces `buffer.get(index, bytes, offset, length)`.
  public static ByteBuffer get(ByteBuffer buffer, int index, byte[] bytes, int offset, int length) {
    Meter.scan(length);
    return buffer.get(index, bytes, offset, length);
  }

  /// Replaces `buffer.put(bytes)`.
  public static ByteBuffer put(ByteBuffer buffer, byte[] bytes) {
    return put(buffer, bytes, 0, bytes.length);
  }

  /// Replaces `buffer.put(bytes, offset, length)`.
  public static ByteBuffer put(ByteBuffer buffer, byte[] bytes, int offset, int length) {
    Meter.scan(length);
    return buffer.put(bytes, offset, length);
  }

  /// Replaces `buffer.put(index, bytes)`.
  public static ByteBuffer put(ByteBuffer buffer, int index, byte[] bytes) {
    Meter.scan(bytes.length);
    return buffer.put(index, bytes);
  }

  /// Replaces `buffer.put(source)`.
  public static ByteBuffer put(ByteBuffer buffer, ByteBuffer source) {
    Meter.scan(source.remaining());
    return buffer.put(source);
  }

  /// Replaces `buffer.put(index, source, offset, length)`.
  public static ByteBuffer put(
      ByteBuffer buffer, int index, byte[] source, int offset, int length) {
    Meter.scan(length);
    return buffer.put(index, source, offset, length);
  }

  /// Replaces `buffer.put(index, source, offset, length)`.
  public static ByteBuffer put(
      ByteBuffer buffer, int index, ByteBuffer source, int offset, int length) {
    Meter.scan(length);
    return buffer.put(index, source, offset, length);
  }

  /// Replaces `buffer.mismatch(other)`.
  public static int mismatch(ByteBuffer buffer, ByteBuffer other) {
    Meter.scan(buffer.remaining());
    return buffer.mismatch(other);
  }

  /// Replaces `encoder.encode(buffer)`.
  public static ByteBuffer encode(Base64.Encoder encoder, ByteBuffer buffer) {
    Meter.text(buffer.remaining());
    return encoder.encode(buffer);
  }

  /// Replaces `decoder.decode(buffer)`.
  public static ByteBuffer decode(Base64.Decoder decoder, ByteBuffer buffer) {
    Meter.text(buffer.remaining());
    return decoder.decode(buffer);
  }

  /// Replaces `buffer.compact()`.
  public static ByteBuffer compact(ByteBuffer buffer) {
    Meter.scan(buffer.remaining());
    return buffer.compact();
  }

  /// Replaces `buffer.compareTo(other)`.
  public static int compareTo(ByteBuffer buffer, ByteBuffer other) {
    return MeteredObjectMethods.compare(buffer, other);
  }

  /// Replaces `checksum.update(bytes)`.
  public static void update(Checksum checksum, byte[] bytes) {
    update(checksum, bytes, 0, bytes.length);
  }

  /// Replaces `checksum.update(bytes, offset, length)`.
  public static void update(Checksum checksum, byte[] bytes, int offset, int length) {
    Meter.scan(length);
    checksum.update(bytes, offset, length);
  }

  /// Replaces `checksum.update(buffer)`.
  public static void update(Checksum checksum, ByteBuffer buffer) {
    Meter.scan(buffer.remaining());
    checksum.update(buffer);
  }

  /// Replaces `crc.update(bytes)`.
  public static void update(CRC32 crc, byte[] bytes) {
    update((Checksum) crc, bytes);
  }

  /// Replaces `crc.update(bytes, offset, length)`.
  public static void update(CRC32 crc, byte[] bytes, int offset, int length) {
    update((Checksum) crc, bytes, offset, length);
  }

  /// Replaces `crc.update(buffer)`.
  public static void update(CRC32 crc, ByteBuffer buffer) {
    update((Checksum) crc, buffer);
  }
}
