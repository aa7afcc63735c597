package dev.faultline.stores;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.faultline.engine.spring.redis.RedisStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// A real Redis whose keys expire on the virtual clock. Between two commands no key has a TTL
/// there. One `MULTI` gives each key the rest of its TTL, runs the command, and takes the TTLs
/// back. Texts are in ISO 8859-1, which has one character for each byte.
final class ScheduledRedis implements RedisStore, AutoCloseable {

  /// Some real time passes within a `MULTI`, so a new TTL is rounded up to a multiple of this.
  private static final long GRAIN_MILLIS = 50;

  private static final String TAKE_TTLS =
      """
      local lines = {}
      for _, key in ipairs(redis.call('keys', '*')) do
        local ttl = redis.call('pttl', key)
        if ttl >= 0 then
          redis.call('persist', key)
          lines[#lines + 1] = string.format('%.0f ', ttl) .. key
        end
      end
      return table.concat(lines, '\\n')
      """;

  private final Socket socket;
  private final BufferedReader in;
  private final Map<String, Long> expiryMillis = new LinkedHashMap<>();
  private InstantSource clock = InstantSource.system();

  ScheduledRedis(URI server) throws IOException {
    socket = new Socket(server.getHost(), server.getPort());
    socket.setTcpNoDelay(true);
    in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
  }

  /// Empties it for a run with this clock.
  ScheduledRedis begin(InstantSource runClock) {
    clock = runClock;
    clear();
    return this;
  }

  @Override
  public byte[] execute(List<byte[]> command) {
    long now = clock.millis();
    List<List<String>> batch = new ArrayList<>(List.of(List.of("MULTI")));
    // A TTL that is not positive deletes its key.
    expiryMillis.forEach((key, at) -> batch.add(List.of("PEXPIRE", key, String.valueOf(at - now))));
    batch.add(command.stream().map(it -> new String(it, ISO_8859_1)).toList());
    batch.add(List.of("EVAL", TAKE_TTLS, "0"));
    batch.add(List.of("EXEC"));
    try {
      send(batch);
      List<String> queued = readReplies(batch.size() - 1);
      String header = readLine();
      if (header.startsWith("-")) {
        // Redis refused the command before it ran any.
        return queued.get(queued.size() - 2).getBytes(ISO_8859_1);
      }
      List<String> replies = readReplies(count(header));
      keepTtls(replies.getLast(), now);
      return replies.get(replies.size() - 2).getBytes(ISO_8859_1);
    } catch (IOException e) {
      // The service would catch an exception.
      throw new InternalError("Redis failed", e);
    }
  }

  private void keepTtls(String reply, long now) {
    Map<String, Long> before = Map.copyOf(expiryMillis);
    expiryMillis.clear();
    for (String line : reply.lines().skip(1).filter(it -> !it.isEmpty()).toList()) {
      String[] ttlAndKey = line.split(" ", 2);
      long ttl = Long.parseLong(ttlAndKey[0]);
      long old = before.getOrDefault(ttlAndKey[1], 0L);
      boolean isUnchanged = now + ttl <= old && now + ttl > old - GRAIN_MILLIS;
      expiryMillis.put(
          ttlAndKey[1], isUnchanged ? old : now + Math.ceilDiv(ttl, GRAIN_MILLIS) * GRAIN_MILLIS);
    }
  }

  @Override
  public void clear() {
    execute(List.of("FLUSHALL".getBytes(ISO_8859_1)));
  }

  @Override
  public Map<String, String> state() {
    return Map.of();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  private void send(List<List<String>> commands) throws IOException {
    StringBuilder text = new StringBuilder();
    for (List<String> command : commands) {
      text.append("*" + command.size() + "\r\n");
      command.forEach(word -> text.append("$" + word.length() + "\r\n" + word + "\r\n"));
    }
    socket.getOutputStream().write(text.toString().getBytes(ISO_8859_1));
  }

  /// The next replies, each as it was sent.
  private List<String> readReplies(int count) throws IOException {
    List<String> replies = new ArrayList<>();
    while (replies.size() < count) {
      String line = readLine();
      StringBuilder reply = new StringBuilder(line + "\r\n");
      if (line.startsWith("*")) {
        readReplies(count(line)).forEach(reply::append);
      } else if (line.startsWith("$") && count(line) >= 0) {
        for (int left = count(line); left > 0; left--) {
          reply.append((char) in.read());
        }
        reply.append(readLine() + "\r\n");
      }
      replies.add(reply.toString());
    }
    return replies;
  }

  private String readLine() throws IOException {
    return Objects.requireNonNull(in.readLine(), "Redis closed the connection");
  }

  private static int count(String header) {
    return Integer.parseInt(header.substring(1));
  }
}
