package io.omerta.protocol.session;

import io.omerta.protocol.language.model.NativeModel;
import io.omerta.protocol.machine.UnanswerableException;
import io.omerta.protocol.wire.Value;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The native functions of a node, by library and name. Immutable. */
@API(status = API.Status.STABLE)
public final class NativeLibrary {
    /** Computes the result of a native function, {@link Value.Absent} for {@code null}; its arguments are of their types. */
    @FunctionalInterface
    public interface Function {
        /** @throws UnanswerableException if there is no result */
        Value call(NativeCall at, List<Value> arguments);
    }

    /** The hash of each function's name, so that a search reads one array; the newest is the last. */
    private final int[] hashes;

    private final Entry[] entries;

    private record Entry(String library, String name, Function function) {}

    private NativeLibrary(int[] hashes, Entry[] entries) {
        this.hashes = hashes;
        this.entries = entries;
    }

    /** A library without functions. */
    public static NativeLibrary empty() {
        return new NativeLibrary(new int[0], new Entry[0]);
    }

    /** This library with one more function, or another one in place of it. */
    public NativeLibrary with(String library, String name, Function function) {
        int last = entries.length;
        int[] moreHashes = Arrays.copyOf(hashes, last + 1);
        Entry[] more = Arrays.copyOf(entries, last + 1);
        moreHashes[last] = name.hashCode();
        more[last] = new Entry(library, name, function);
        return new NativeLibrary(moreHashes, more);
    }

    /**
     * This library with a function that is made of the one there is.
     *
     * @throws IllegalArgumentException if there is none
     */
    public NativeLibrary changed(String library, String name, UnaryOperator<Function> change) {
        Function function = find(library, name);
        if (function == null) {
            throw new IllegalArgumentException("there is no function " + library + "." + name + " to change");
        }
        return with(library, name, change.apply(function));
    }

    Value call(NativeModel model, NativeCall at, List<Value> arguments) {
        return of(model).call(at, arguments);
    }

    /** @throws UnanswerableException if there is none */
    Function of(NativeModel model) {
        Function function = find(model.library(), model.name());
        if (function == null) {
            throw new UnanswerableException("this node has no function " + model.library() + "." + model.name());
        }
        return function;
    }

    private @Nullable Function find(String library, String name) {
        int hash = name.hashCode();
        for (int i = hashes.length - 1; i >= 0; i--) {
            if (hashes[i] == hash && entries[i].name.equals(name) && entries[i].library.equals(library)) {
                return entries[i].function;
            }
        }
        return null;
    }
}
