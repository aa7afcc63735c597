package dev.faultline.engine.spring.redis;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.PushConsumerChainImpl;
import redis.clients.jedis.util.RedisInputStream;

/// The commands that a service may send, and their replies.
final class RedisCommands {

  /// Commands that are deterministic, never block, and allocate no more than they are given.
  static final Set<String> COMMANDS =
      Set.of(
          ("get set setex psetex setnx getset getdel getex mget mset incr incrby decr decrby del"
                  + " unlink exists expire pexpire expireat pexpireat persist ttl pttl type time"
                  + " hget hset hsetnx hmget hmset hgetall hdel hexists hincrby hlen hkeys hvals"
                  + " sadd srem sismember smembers scard lpush rpush lpop rpop llen lrange lrem"
                  + " lindex rpoplpush zadd zrem zscore zcard zcount zincrby zrange zrangebyscore"
                  + " zremrangebyscore zrevrange zrevrangebyscore zrank zrevrank zremrangebyrank ltrim")
              .split(" ", -1));

  /// The most bytes in the arguments of one command.
  static final int MAX_BYTES = 10_000;

  private RedisCommands() {}

  /// Whether `name`, in lower case, is a command that a service may send.
  static boolean knows(String name) {
    return COMMANDS.contains(name);
  }

  static String nameOf(List<byte[]> command) {
    return text(command.getFirst()).toLowerCase(Locale.ROOT);
  }

  /// A reply as Jedis reads it: bytes, a number, a list of those, or null.
  ///
  /// @throws JedisDataException if it is an error
  static @Nullable Object parse(byte[] reply) {
    return Protocol.read(
        new RedisInputStream(new ByteArrayInputStream(reply), reply.length + 1),
        PushConsumerChainImpl.of());
  }

  /// A parsed reply as a reader sees it.
  static String text(@Nullable Object reply) {
    return switch (reply) {
      case null -> "nil";
      case byte[] bytes -> new String(bytes, StandardCharsets.UTF_8);
      case List<?> list -> list.stream().map(RedisCommands::text).toList().toString();
      default -> reply.toString();
    };
  }
}
