package dev.faultline.sim.value;

import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.ImmutablePayload;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.metering.JvmAddressScrubber;
import dev.faultline.sim.metering.StrategyLoader;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads and copies the records of one class without calling any method that their author wrote,
/// except the canonical constructor for a copy.
///
/// The code for both is generated for each class as a hidden nest mate by {@link
/// RecordAccessorGenerator}; this is what makes digests cheap enough to be taken of every message.
public abstract class RecordAccessor {

  private static final ClassValue<RecordAccessor> ACCESSORS =
      new ClassValue<>() {
        @Override
        protected RecordAccessor computeValue(Class<?> type) {
          return create(type);
        }
      };

  private Class<?> type = Record.class;
  private String typeName = "";
  private List<String> names = List.of();
  private long typeDigest;
  private boolean copied;
  private @Nullable RecordAccessor[] nested = new @Nullable RecordAccessor[0];
  private List<Class<?>> types = List.of();

  /// The accessor for `type`.
  ///
  /// @throws IllegalArgumentException when it is not a record
  public static RecordAccessor of(Class<?> type) {
    return ACCESSORS.get(type);
  }

  /// Whether `record` is of this accessor's class.
  final boolean matches(Object record) {
    return record.getClass() == type;
  }

  /// Passes the components of `record`, which must be of this accessor's class, to `visitor`.
  public abstract void read(Object record, PayloadFieldVisitor visitor);

  /// The accessor for component `index`, whose declared type is a record class.
  protected final RecordAccessor nested(int index) {
    RecordAccessor accessor = nested[index];
    if (accessor == null) {
      accessor = of(types.get(index));
      nested[index] = accessor;
    }
    return accessor;
  }

  /// Simple name of the record class.
  public String typeName() {
    return typeName;
  }

  /// Names of the components, in order.
  public List<String> names() {
    return names;
  }

  /// A digest of name and components' names.
  long typeDigest() {
    return typeDigest;
  }

  /// Whether a copy differs from the original, that is, whether some component can change.
  public boolean isCopied() {
    return copied;
  }

  /// A record with copies of the components of `record`; itself where each copy is its original.
  ///
  /// @param depth that of the components
  protected Object copy(Object record, PayloadCopier copier, int depth) {
    return record;
  }

  private static RecordAccessor create(Class<?> type) {
    if (!type.isRecord()) {
      String name = JvmAddressScrubber.scrub(type.getSimpleName());
      throw new ApiMisuseException(
          "no-value",
          "a "
              + name
              + " is not allowed: use records of primitives, String, byte[], enums, records, and List,"
              + " Set, Map and Optional of these",
          name);
    }
    RecordComponent[] components = type.getRecordComponents();
    try {
      MethodHandles.Lookup lookup = StrategyLoader.privateLookup(type);
      boolean copied =
          !ImmutablePayload.class.isAssignableFrom(type) && isCopied(type, new LinkedHashSet<>());
      RecordAccessor accessor = RecordAccessorGenerator.generate(lookup, type, components, copied);
      accessor.type = type;
      accessor.typeName = type.getSimpleName();
      accessor.names = Arrays.stream(components).map(RecordComponent::getName).toList();
      accessor.typeDigest = RandomStreamName.hashOf(accessor.typeName + accessor.names);
      accessor.copied = copied;
      Class<?>[] types =
          Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
      accessor.types = List.of(types);
      accessor.nested = new @Nullable RecordAccessor[types.length];
      return accessor;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create an accessor for " + type.getName(), e);
    }
  }

  /// Whether a value of `type` can change, or hold something that can.
  ///
  /// @param seen records that are being visited: a record may hold one of its own class
  private static boolean isCopied(Type type, Set<Class<?>> seen) {
    if (type instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
      return isCopied(generic.getActualTypeArguments()[0], seen);
    }
    if (!(type instanceof Class<?> plain)) {
      return true;
    }
    if (plain.isRecord()) {
      return seen.add(plain)
          && Arrays.stream(plain.getRecordComponents())
              .anyMatch(component -> isCopied(component.getGenericType(), seen));
    }
    return !plain.isPrimitive() && plain != String.class && !plain.isEnum();
  }
}
