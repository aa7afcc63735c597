package dev.faultline.engine.spring.redis;

import com.github.fppt.jedismock.datastructures.Slice;
import com.github.fppt.jedismock.server.Response;
import dev.faultline.engine.spring.run.LibraryWork;
import dev.faultline.engine.spring.step.StepCodec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.compiler.LuaC;
import org.luaj.vm2.lib.BaseLib;
import org.luaj.vm2.lib.MathLib;
import org.luaj.vm2.lib.PackageLib;
import org.luaj.vm2.lib.StringLib;
import org.luaj.vm2.lib.TableLib;
import org.luaj.vm2.lib.VarArgFunction;
import redis.clients.jedis.exceptions.JedisDataException;

/// Runs `EVAL`. jedis-mock's own gives a script the JVM, so this one builds its environment from
/// nothing: the pure parts of Lua's library, `KEYS`, `ARGV` and `redis`.
final class LuaScript {

  private static final int MAX_COMPILED = 100;
  private static final int MAX_REPLY_DEPTH = 8;
  private static final Map<String, Prototype> COMPILED = new LinkedHashMap<>();

  /// `tostring` shows the address of a table or a function, which differs between processes.
  private static final Pattern ADDRESS = Pattern.compile("(?<=table: |function: )\\S+");

  private static final List<String> FUNCTIONS =
      List.of(
          "assert",
          "error",
          "ipairs",
          "next",
          "pairs",
          "pcall",
          "select",
          "tonumber",
          "tostring",
          "type");

  /// The functions of each library. None of them has a state.
  private static final Map<String, List<String>> LIBRARIES =
      Map.of(
          "string",
              List.of(
                  "byte", "char", "find", "format", "gmatch", "gsub", "len", "lower", "match",
                  "sub", "upper"),
          "table", List.of("concat", "insert", "remove", "sort"),
          "math", List.of("abs", "ceil", "floor", "fmod", "huge", "max", "min"));

  private static final Globals LUA = standardLibrary();

  private LuaScript() {}

  private static Globals standardLibrary() {
    Globals globals = new Globals();
    Stream.of(new BaseLib(), new PackageLib(), new TableLib(), new StringLib(), new MathLib())
        .forEach(globals::load);
    // `("a"):rep(2)` finds its function here, so this too may hold only the listed ones.
    LuaString.s_metatable =
        LuaValue.tableOf(new LuaValue[] {LuaValue.INDEX, library(globals, "string")});
    return globals;
  }

  private static LuaTable library(Globals all, String name) {
    LuaTable table = new LuaTable();
    LIBRARIES.getOrDefault(name, List.of()).forEach(it -> table.set(it, all.get(name).get(it)));
    return table;
  }

  /// Runs `EVAL script count keys… arguments…`, and returns the reply in Redis's protocol.
  static byte[] run(RedisStore store, List<byte[]> command) {
    LuaValue[] words = command.stream().map(LuaValue::valueOf).toArray(LuaValue[]::new);
    int firstArgument = 3 + words[2].toint();
    LuaTable environment = new LuaTable();
    FUNCTIONS.forEach(name -> environment.set(name, LUA.get(name)));
    Stream.of("string", "table", "math").forEach(name -> environment.set(name, library(LUA, name)));
    environment.set("unpack", LUA.get("table").get("unpack"));
    environment.set("KEYS", LuaValue.listOf(Arrays.copyOfRange(words, 3, firstArgument)));
    environment.set(
        "ARGV", LuaValue.listOf(Arrays.copyOfRange(words, firstArgument, words.length)));
    environment.set("redis", redisLibrary(store));
    try {
      return reply(new LuaClosure(compile(command.get(1)), environment).call(), 0).data();
    } catch (LuaError | IOException e) {
      String message = Objects.toString(e.getMessage(), "").lines().findFirst().orElse("");
      return Response.error("ERR " + ADDRESS.matcher(message).replaceAll("")).data();
    }
  }

  private static Prototype compile(byte[] script) throws IOException {
    String text = RedisCommands.text(script);
    Prototype known = COMPILED.get(text);
    if (known == null) {
      if (COMPILED.size() >= MAX_COMPILED) {
        COMPILED.clear();
      }
      known = LuaC.instance.compile(new ByteArrayInputStream(script), "user_script");
      COMPILED.put(text, known);
    }
    return known;
  }

  private static LuaTable redisLibrary(RedisStore store) {
    LuaTable redis = new LuaTable();
    redis.set("call", function(arguments -> call(store, arguments)));
    redis.set(
        "pcall",
        function(arguments -> {
          try {
            return call(store, arguments);
          } catch (LuaError e) {
            return field("err", LuaValue.valueOf(Objects.toString(e.getMessage())));
          }
        }));
    redis.set("status_reply", function(arguments -> field("ok", arguments.arg1())));
    redis.set("error_reply", function(arguments -> field("err", arguments.arg1())));
    return redis;
  }

  private static LuaValue function(Function<Varargs, LuaValue> body) {
    return new VarArgFunction() {
      @Override
      public Varargs invoke(Varargs arguments) {
        return body.apply(arguments);
      }
    };
  }

  private static LuaValue field(String name, LuaValue value) {
    return LuaValue.tableOf(new LuaValue[] {LuaValue.valueOf(name), value});
  }

  private static LuaValue call(RedisStore store, Varargs arguments) {
    List<byte[]> command = new ArrayList<>();
    for (int i = 1; i <= Math.max(1, arguments.narg()); i++) {
      command.add(bytes(arguments.checkstring(i)));
    }
    if (!RedisCommands.knows(RedisCommands.nameOf(command))) {
      throw new LuaError("this Redis does not run " + RedisCommands.nameOf(command));
    }
    byte[] reply = store.execute(command);
    try {
      LuaValue value = toLua(RedisCommands.parse(reply));
      return reply[0] == '+' ? field("ok", value) : value;
    } catch (JedisDataException e) {
      throw new LuaError(Objects.toString(e.getMessage()));
    }
  }

  private static LuaValue toLua(@Nullable Object reply) {
    return switch (reply) {
      case byte[] bytes -> LuaValue.valueOf(bytes);
      case Long number -> LuaValue.valueOf(number.doubleValue());
      case List<?> list ->
          LuaValue.listOf(list.stream().map(LuaScript::toLua).toArray(LuaValue[]::new));
      case null, default -> LuaValue.FALSE;
    };
  }

  /// Converts a script's result by Redis's rules: a number is cut to an integer, false is nil, and
  /// a list ends at its first nil.
  private static Slice reply(LuaValue value, int depth) {
    LibraryWork.tick();
    return switch (value.type()) {
      case LuaValue.TSTRING -> Response.bulkString(Slice.create(bytes(value.checkstring())));
      case LuaValue.TNUMBER -> Response.integer(value.tolong());
      case LuaValue.TBOOLEAN -> value.toboolean() ? Response.integer(1) : Response.NULL;
      case LuaValue.TTABLE -> tableReply(value, depth);
      default -> Response.NULL;
    };
  }

  private static Slice tableReply(LuaValue table, int depth) {
    if (depth > MAX_REPLY_DEPTH) {
      throw new LuaError("the result is nested too deeply");
    }
    if (table.get("err").isstring()) {
      return Response.error(StepCodec.plain(table.get("err").tojstring()));
    }
    if (table.get("ok").isstring()) {
      return Response.simpleString(StepCodec.plain(table.get("ok").tojstring()));
    }
    List<Slice> items = new ArrayList<>();
    for (int i = 1; !table.get(i).isnil(); i++) {
      items.add(reply(table.get(i), depth + 1));
    }
    return Response.array(items);
  }

  private static byte[] bytes(LuaString text) {
    LibraryWork.spend(text.length());
    byte[] bytes = new byte[text.length()];
    text.copyInto(0, bytes, 0, bytes.length);
    return bytes;
  }
}
