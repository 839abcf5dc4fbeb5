package io.omerta.protocol.session;

import io.omerta.protocol.language.model.NativeModel;
import io.omerta.protocol.machine.UnanswerableException;
import io.omerta.protocol.wire.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The native functions of a node, by library and name. Immutable. */
public final class NativeLibrary {
    /** Computes the result of a native function, {@link Value.Absent} for {@code null}; its arguments are of their types. */
    @FunctionalInterface
    public interface Function {
        /** @throws UnanswerableException if there is no result */
        Value call(NativeCall at, List<Value> arguments);
    }

    private record Entry(String library, String name, Function function, @Nullable Entry older) {}

    private final @Nullable Entry newest;

    /** The newest entry of each name; made at the first call, as most libraries are only a step on the way to another. */
    private volatile @Nullable Map<String, Entry> byName;

    private NativeLibrary(@Nullable Entry newest) {
        this.newest = newest;
    }

    /** A library without functions. */
    public static NativeLibrary empty() {
        return new NativeLibrary(null);
    }

    /** This library with one more function, or another one in place of it. */
    public NativeLibrary with(String library, String name, Function function) {
        return new NativeLibrary(new Entry(library, name, function, newest));
    }

    /**
     * This library with a function that is made of the one there is.
     *
     * @throws IllegalArgumentException if there is none
     */
    public NativeLibrary changed(String library, String name, UnaryOperator<Function> change) {
        Function function = find(newest, library, name);
        if (function == null) {
            throw new IllegalArgumentException("there is no function " + library + "." + name + " to change");
        }
        return with(library, name, change.apply(function));
    }

    Value call(NativeModel model, NativeCall at, List<Value> arguments) {
        Function function = find(byName().get(model.name()), model.library(), model.name());
        if (function == null) {
            throw new UnanswerableException("this node has no function " + model.library() + "." + model.name());
        }
        return function.call(at, arguments);
    }

    private static @Nullable Function find(@Nullable Entry from, String library, String name) {
        for (Entry entry = from; entry != null; entry = entry.older) {
            if (entry.name.equals(name) && entry.library.equals(library)) {
                return entry.function;
            }
        }
        return null;
    }

    private Map<String, Entry> byName() {
        Map<String, Entry> index = byName;
        if (index == null) {
            index = new LinkedHashMap<>();
            for (Entry entry = newest; entry != null; entry = entry.older) {
                index.putIfAbsent(entry.name, entry);
            }
            byName = index;
        }
        return index;
    }
}
