package io.omerta.protocol.v3.store;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A codec whose bytes follow the declaration of a type. The {@link Form} is worked out at the first use, which a simulation never makes. */
final class DerivedCodec<T> implements Codec<T> {
    private final Class<?> type;
    private final boolean isList;
    private final Supplier<Forms> forms;
    private volatile @Nullable Form form;

    DerivedCodec(Class<?> type, boolean isList) {
        this(type, isList, () -> Forms.TODAY);
    }

    private DerivedCodec(Class<?> type, boolean isList, Supplier<Forms> forms) {
        this.forms = forms;
        this.type = type;
        this.isList = isList;
    }

    private Form form() {
        Form known = form;
        if (known == null) {
            known = isList ? Forms.listOf(forms.get().of(type)) : forms.get().of(type);
            form = known;
        }
        return known;
    }

    @Override
    public String shape() {
        return forms.get().shapeOf(type, isList);
    }

    @Override
    public List<Codec<T>> earlier() {
        return Forms.EARLIER.stream()
                .<Codec<T>>map(version -> new DerivedCodec<>(type, isList, () -> version))
                .filter(earlier -> !earlier.shape().equals(shape()))
                .toList();
    }

    @Override
    public byte[] encode(T item) {
        Form.Output out = new Form.Output();
        form().write(item, out);
        return out.toByteArray();
    }

    @Override
    @SuppressWarnings("unchecked") // the factories in Codec tie T to the type
    public T decode(byte[] bytes) {
        try {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            Object item = form().read(in);
            if (item == null || in.hasRemaining()) {
                throw new IllegalArgumentException("they hold no item, or more than one");
            }
            return (T) item;
        } catch (RuntimeException cause) {
            throw new IllegalArgumentException(
                    "the store is damaged or of another version: " + bytes.length + " bytes are no "
                            + (isList ? "list of " : "") + type.getSimpleName(),
                    cause);
        }
    }
}
