package dev.faultline.panel.sql;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/// What a process of scripts could become if somebody broke out of the database.
final class BadPrograms {

  private BadPrograms() {}

  /// Ends its process.
  public static final class Dies implements UnaryOperator<byte[]> {
    @Override
    public byte[] apply(byte[] question) {
      Runtime.getRuntime().halt(1);
      return question;
    }
  }

  /// Answers nothing, and works on.
  public static final class Spins implements UnaryOperator<byte[]> {
    @Override
    public byte[] apply(byte[] question) {
      while (true) {
        Thread.onSpinWait();
      }
    }
  }

  /// Answers what is no transcript.
  public static final class Babbles implements UnaryOperator<byte[]> {
    @Override
    public byte[] apply(byte[] question) {
      return "Once upon a time".getBytes(StandardCharsets.UTF_8);
    }
  }

  /// Reports its environment, and whether it can read the requested file or load the server.
  public static final class Reaches implements UnaryOperator<byte[]> {
    @Override
    public byte[] apply(byte[] question) {
      Path file = Path.of(new String(question, StandardCharsets.UTF_8));
      String told = System.getenv() + " " + reads(file) + " " + hasServer();
      return told.getBytes(StandardCharsets.UTF_8);
    }

    private static String reads(Path file) {
      try {
        return Files.readString(file);
      } catch (IOException e) {
        return "no file";
      }
    }

    private static String hasServer() {
      try {
        return Class.forName("dev.faultline.server.FaultlineServer").getName();
      } catch (ClassNotFoundException e) {
        return "no server";
      }
    }
  }
}
