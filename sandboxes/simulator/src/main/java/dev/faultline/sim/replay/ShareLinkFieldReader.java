package dev.faultline.sim.replay;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Decodes the output of {@link ShareLinkFieldWriter}. All input is untrusted: errors throw an
/// `IllegalArgumentException` with a user-facing message.
final class ShareLinkFieldReader {

  private static final int MAX_SHIFT = 56;

  private final byte[] bytes;
  private int next;

  ShareLinkFieldReader(byte[] bytes) {
    this.bytes = bytes;
  }

  int octet() {
    if (next == bytes.length) {
      throw new IllegalArgumentException("its end is missing");
    }
    return bytes[next++] & 0xFF;
  }

  byte[] octets(int count) {
    if (count > bytes.length - next) {
      throw new IllegalArgumentException("its end is missing");
    }
    byte[] result = Arrays.copyOfRange(bytes, next, next + count);
    next += count;
    return result;
  }

  String text(int maxOctets) {
    return new String(octets(integer(maxOctets, "octets of text")), StandardCharsets.UTF_8);
  }

  /// Reads a count of at most `max`; `label` names it in errors.
  int integer(int max, String label) {
    long value = number();
    if (value > max) {
      throw new IllegalArgumentException("it has more than " + max + " " + label);
    }
    return (int) value;
  }

  int integer() {
    return integer(Integer.MAX_VALUE, "of something");
  }

  long number() {
    long value = 0;
    for (int shift = 0; shift <= MAX_SHIFT; shift += 7) {
      int octet = octet();
      value |= (long) (octet & 0x7F) << shift;
      if ((octet & 0x80) == 0) {
        return value;
      }
    }
    throw new IllegalArgumentException("a number is too large");
  }

  long fixedLong() {
    long value = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      value = value << Byte.SIZE | octet();
    }
    return value;
  }

  void end() {
    if (next != bytes.length) {
      throw new IllegalArgumentException("something follows its end");
    }
  }
}
