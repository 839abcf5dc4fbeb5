package io.omerta.protocol.v3.store;

import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes an item as a sequence of protocol values, each in its canonical encoding after its length. A record is its components, a list
 * its size and elements, and a case of a sealed interface its name and components; null is the absent value. They are not joined into
 * one value, which has a greatest size: an account can sign any number of rivals for one slot.
 */
final class DerivedCodec<T> implements Codec<T> {
    private static final CanonicalDecoder DECODER = new CanonicalDecoder();

    /** How a record is taken apart and put together. */
    private record Layout(Constructor<?> constructor, List<Method> accessors) {}

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            List<Method> accessors = Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .toList();
            try {
                Constructor<?> constructor = type.getDeclaredConstructor(
                        accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new));
                constructor.setAccessible(true);
                accessors.forEach(accessor -> accessor.setAccessible(true));
                return new Layout(constructor, accessors);
            } catch (NoSuchMethodException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
    };

    private final Class<?> type;
    private final boolean isList;

    DerivedCodec(Class<?> type, boolean isList) {
        this.type = type;
        this.isList = isList;
    }

    @Override
    public byte[] encode(T item) {
        List<Value> values = new ArrayList<>();
        try {
            if (isList) {
                writeList(type, (List<?>) item, values);
            } else {
                write(type, item, values);
            }
        } catch (ReflectiveOperationException cause) {
            throw new IllegalStateException("cannot store a " + type.getName(), cause);
        }
        ByteBuffer bytes = ByteBuffer.allocate(values.stream()
                .mapToInt(value -> Integer.BYTES + value.encodedBytes())
                .sum());
        values.forEach(value -> bytes.putInt(value.encodedBytes()).put(CanonicalEncoder.encode(value)));
        return bytes.array();
    }

    @Override
    @SuppressWarnings("unchecked") // the factories in Codec tie T to the type
    public T decode(byte[] bytes) {
        try {
            Deque<Value> values = split(ByteBuffer.wrap(bytes));
            Object item = isList ? readList(type, values) : read(type, values);
            if (item == null || !values.isEmpty()) {
                throw new IllegalArgumentException("they hold no item, or more than one");
            }
            return (T) item;
        } catch (ReflectiveOperationException | RuntimeException cause) {
            throw new IllegalArgumentException(
                    "the store is damaged or of another version: " + bytes.length + " bytes are no "
                            + (isList ? "list of " : "") + type.getSimpleName(),
                    cause);
        }
    }

    private static Deque<Value> split(ByteBuffer bytes) {
        Deque<Value> values = new ArrayDeque<>();
        while (bytes.hasRemaining()) {
            int length = bytes.getInt();
            if (length > bytes.remaining()) {
                throw new IllegalArgumentException("they end within a value");
            }
            byte[] encoded = new byte[length];
            bytes.get(encoded);
            values.add(((Decoded.Accepted) DECODER.decode(encoded)).value());
        }
        return values;
    }

    private static void write(Type type, @Nullable Object item, List<Value> out) throws ReflectiveOperationException {
        if (item == null) {
            out.add(Value.Absent.INSTANCE);
        } else if (item instanceof Value value) {
            out.add(value);
        } else if (item instanceof Long || item instanceof Integer) {
            out.add(new Value.Int(((Number) item).longValue()));
        } else if (item instanceof Boolean flag) {
            out.add(new Value.Bool(flag));
        } else if (item instanceof String text) {
            out.add(new Text(text));
        } else if (item instanceof Enum<?> constant) {
            out.add(new Text(constant.name()));
        } else if (item instanceof List<?> list) {
            writeList(elementOf(type), list, out);
        } else if (item instanceof Record) {
            // The mark tells a record whose first component is null from a null.
            out.add(
                    type.equals(item.getClass())
                            ? Value.Bool.TRUE
                            : new Text(item.getClass().getSimpleName()));
            for (Method accessor : LAYOUTS.get(item.getClass()).accessors()) {
                write(accessor.getGenericReturnType(), accessor.invoke(item), out);
            }
        } else {
            throw new IllegalArgumentException("a store cannot keep a " + type + "; give its table a mapped codec");
        }
    }

    private static void writeList(Type element, List<?> list, List<Value> out) throws ReflectiveOperationException {
        out.add(new Value.Int(list.size()));
        for (Object item : list) {
            write(element, item, out);
        }
    }

    private static @Nullable Object read(Type declared, Deque<Value> in) throws ReflectiveOperationException {
        if (in.element() instanceof Value.Absent) {
            in.remove();
            return null;
        }
        if (!(declared instanceof Class<?> type)) {
            return readList(elementOf(declared), in);
        }
        Value value = in.remove();
        if (Value.class.isAssignableFrom(type)) {
            return type.cast(value);
        } else if (type == long.class || type == Long.class) {
            return ((Value.Int) value).value();
        } else if (type == int.class || type == Integer.class) {
            return Math.toIntExact(((Value.Int) value).value());
        } else if (type == boolean.class || type == Boolean.class) {
            return ((Value.Bool) value).value();
        } else if (type == String.class) {
            return ((Text) value).text();
        } else if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .filter(constant -> ((Enum<?>) constant).name().equals(((Text) value).text()))
                    .findFirst()
                    .orElseThrow();
        }
        Layout layout = LAYOUTS.get(casesOf(type)
                .filter(each -> value.equals(type.equals(each) ? Value.Bool.TRUE : new Text(each.getSimpleName())))
                .findFirst()
                .orElseThrow());
        List<@Nullable Object> components = new ArrayList<>();
        for (Method accessor : layout.accessors()) {
            components.add(read(accessor.getGenericReturnType(), in));
        }
        return layout.constructor().newInstance(components.toArray());
    }

    private static List<?> readList(Type element, Deque<Value> in) throws ReflectiveOperationException {
        List<@Nullable Object> list = new ArrayList<>();
        for (long left = ((Value.Int) in.remove()).value(); left != 0; left--) {
            list.add(read(element, in));
        }
        return List.copyOf(list);
    }

    private static Stream<Class<?>> casesOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(DerivedCodec::casesOf)
                : Stream.of(type);
    }

    private static Type elementOf(Type list) {
        return ((ParameterizedType) list).getActualTypeArguments()[0];
    }
}
