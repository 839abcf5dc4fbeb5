package io.omerta.protocol.v3.store;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Form} of each type that a store can keep. A list is its size and elements, and a record its components. A constant or
 * a case of a sealed interface is numbered in the order of the names. Nothing limits the length: a slot can have any number of rivals.
 */
final class Forms {
    private static final CanonicalDecoder DECODER = new CanonicalDecoder();

    private static final Form LONG =
            plain(Long.class, (n, out) -> out.room(Long.BYTES).putLong(n), ByteBuffer::getLong);
    private static final Form INTEGER =
            plain(Integer.class, (n, out) -> out.room(Integer.BYTES).putInt(n), ByteBuffer::getInt);
    private static final Form TEXT =
            plain(String.class, (text, out) -> writeValue(new Text(text), out), in -> ((Text) readValue(in)).text());
    private static final Form HASH = plain(
            Hash.class, (id, out) -> out.room(Hash.BYTES).put(id.toByteArray()), in -> Hash.of(take(in, Hash.BYTES)));
    private static final Form PEER = plain(
            PeerId.class,
            (id, out) -> out.room(PeerId.BYTES).put(id.toByteArray()),
            in -> PeerId.of(take(in, PeerId.BYTES)));
    private static final Form BYTES = plain(
            ByteString.class,
            (bytes, out) -> writeBytes(bytes.toByteArray(), out),
            in -> ByteString.ofOwned(take(in, in.getInt())));

    static final Forms TODAY = new Forms(5);

    /** Without what was {@link Added} since, the oldest first. */
    static final List<Forms> EARLIER = List.of(new Forms(2), new Forms(3), new Forms(4));

    private final ClassValue<Layout> layouts = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            return new Layout(type);
        }
    };

    private final int version;

    private Forms(int version) {
        this.version = version;
    }

    private boolean has(AnnotatedElement part) {
        Added added = part.getAnnotation(Added.class);
        return added == null || added.value() <= version;
    }

    Form of(Type declared) {
        if (!(declared instanceof Class<?> type)) {
            return listOf(of(elementOf(declared)));
        } else if (type == long.class || type == Long.class) {
            return LONG;
        } else if (type == int.class || type == Integer.class) {
            return INTEGER;
        } else if (type == boolean.class || type == Boolean.class) {
            return oneOf(List.of(false, true));
        } else if (type == String.class) {
            return TEXT;
        } else if (type == Hash.class) {
            return HASH;
        } else if (type == PeerId.class) {
            return PEER;
        } else if (type == ByteString.class) {
            return BYTES;
        } else if (Value.class.isAssignableFrom(type)) {
            return plain(Value.class, Forms::writeValue, in -> (Value) type.cast(readValue(in)));
        }
        return type.isEnum() ? oneOf(constantsOf(type)) : records(casesOf(type));
    }

    static Form listOf(Form element) {
        return plain(
                List.class,
                (list, out) -> {
                    out.room(Integer.BYTES).putInt(list.size());
                    for (Object item : list) {
                        element.write(item, out);
                    }
                },
                in -> {
                    List<@Nullable Object> list = new ArrayList<>();
                    for (int left = in.getInt(); left != 0; left--) {
                        list.add(element.read(in));
                    }
                    return List.copyOf(list);
                });
    }

    /** Names all that decides the bytes of a type. */
    String shapeOf(Class<?> type, boolean isList) {
        String shape = shapeOf(type, new LinkedHashSet<>());
        return isList ? "[" + shape + "]" : shape;
    }

    private String shapeOf(Type declared, Set<Class<?>> described) {
        if (!(declared instanceof Class<?> type)) {
            return "[" + shapeOf(elementOf(declared), described) + "]";
        } else if (Value.class.isAssignableFrom(type) || !described.add(type)) {
            return type.getSimpleName();
        } else if (type.isEnum()) {
            return constantsOf(type).stream().map(Enum::name).collect(Collectors.joining("|"));
        } else if (type.isRecord()) {
            return Stream.of(type.getRecordComponents())
                    .filter(this::has)
                    .map(part -> part.getName() + ":" + shapeOf(part.getGenericType(), described))
                    .collect(Collectors.joining(",", type.getSimpleName() + "(", ")"));
        }
        return type.isSealed() && type.isInterface()
                ? casesOf(type).stream().map(each -> shapeOf(each, described)).collect(Collectors.joining("|"))
                : type.getSimpleName();
    }

    /** A first byte that numbers the kinds of item from 1. */
    private abstract static class Tagged implements Form {
        abstract int tagOf(Object item);

        abstract void writeRest(int tag, Object item, Output out);

        abstract Object readRest(int tag, ByteBuffer in);

        @Override
        public final void write(@Nullable Object item, Output out) {
            int tag = item == null ? 0 : tagOf(item);
            out.room(1).put((byte) tag);
            if (item != null) {
                writeRest(tag, item, out);
            }
        }

        @Override
        public final @Nullable Object read(ByteBuffer in) {
            int tag = Byte.toUnsignedInt(in.get());
            return tag == 0 ? null : readRest(tag, in);
        }
    }

    private static <T> Form plain(Class<T> type, BiConsumer<T, Form.Output> write, Function<ByteBuffer, T> read) {
        return new Tagged() {
            @Override
            int tagOf(Object item) {
                return 1;
            }

            @Override
            void writeRest(int tag, Object item, Output out) {
                write.accept(type.cast(item), out);
            }

            @Override
            Object readRest(int tag, ByteBuffer in) {
                if (tag != 1) {
                    throw new IllegalArgumentException("no " + type.getSimpleName() + " begins with " + tag);
                }
                return read.apply(in);
            }
        };
    }

    private static Form oneOf(List<?> constants) {
        return new Tagged() {
            @Override
            int tagOf(Object item) {
                return constants.indexOf(item) + 1;
            }

            @Override
            void writeRest(int tag, Object item, Output out) {}

            @Override
            Object readRest(int tag, ByteBuffer in) {
                return constants.get(tag - 1);
            }
        };
    }

    /** Of a component that the bytes lack. */
    private static Form absent(Class<?> type) {
        return new Form() {
            @Override
            public void write(@Nullable Object item, Output out) {}

            @Override
            public @Nullable Object read(ByteBuffer in) {
                if (type == boolean.class) {
                    return false;
                }
                return type == List.class ? List.of() : null;
            }
        };
    }

    /** A layout is looked up at each use, since a record may contain its own kind. */
    private Form records(List<Class<?>> cases) {
        return new Tagged() {
            @Override
            int tagOf(Object item) {
                return cases.indexOf(item.getClass()) + 1;
            }

            @Override
            void writeRest(int tag, Object item, Output out) {
                layouts.get(item.getClass()).write(item, out);
            }

            @Override
            Object readRest(int tag, ByteBuffer in) {
                return layouts.get(cases.get(tag - 1)).read(in);
            }
        };
    }

    /** How a record is taken apart and put together. */
    private final class Layout {
        private final Constructor<?> constructor;
        private final List<Method> accessors;
        private final List<Form> forms;

        Layout(Class<?> type) {
            if (!type.isRecord()) {
                throw new IllegalArgumentException("a store cannot keep a " + type + "; give its table a mapped codec");
            }
            accessors = Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .toList();
            forms = Stream.of(type.getRecordComponents())
                    .map(part -> has(part) ? of(part.getGenericType()) : absent(part.getType()))
                    .toList();
            try {
                constructor = type.getDeclaredConstructor(
                        accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new));
            } catch (NoSuchMethodException impossible) {
                throw new IllegalStateException(impossible);
            }
            constructor.setAccessible(true);
            accessors.forEach(accessor -> accessor.setAccessible(true));
        }

        void write(Object item, Form.Output out) {
            try {
                for (int i = 0; i < forms.size(); i++) {
                    forms.get(i).write(accessors.get(i).invoke(item), out);
                }
            } catch (ReflectiveOperationException cause) {
                throw new IllegalStateException(
                        "cannot store a " + item.getClass().getName(), cause);
            }
        }

        Object read(ByteBuffer in) {
            @Nullable Object[] components = new Object[forms.size()];
            for (int i = 0; i < components.length; i++) {
                components[i] = forms.get(i).read(in);
            }
            try {
                return constructor.newInstance(components);
            } catch (ReflectiveOperationException cause) {
                throw new IllegalArgumentException(cause);
            }
        }
    }

    private static void writeValue(Value value, Form.Output out) {
        writeBytes(CanonicalEncoder.encode(value), out);
    }

    private static Value readValue(ByteBuffer in) {
        return ((Decoded.Accepted) DECODER.decode(take(in, in.getInt()))).value();
    }

    private static void writeBytes(byte[] bytes, Form.Output out) {
        out.room(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes);
    }

    private static byte[] take(ByteBuffer in, int length) {
        if (length > in.remaining()) {
            throw new IllegalArgumentException("they end within a value");
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static List<Enum<?>> constantsOf(Class<?> type) {
        return Stream.of(type.getEnumConstants())
                .<Enum<?>>map(constant -> (Enum<?>) constant)
                .sorted(Comparator.comparing(Enum::name))
                .toList();
    }

    private List<Class<?>> casesOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses())
                        .filter(this::has)
                        .flatMap(each -> casesOf(each).stream())
                        .distinct()
                        .sorted(Comparator.comparing(Class::getSimpleName))
                        .toList()
                : List.of(type);
    }

    private static Type elementOf(Type list) {
        return ((ParameterizedType) list).getActualTypeArguments()[0];
    }
}
