package io.omerta.protocol.host;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Function;
import java.util.function.IntFunction;

/** An immutable list of journal entries that are read or encoded on each access, so that a journal may be larger than the heap. */
public final class LazyEntries extends AbstractList<byte[]> implements RandomAccess {
    private final int size;
    private final IntFunction<byte[]> entry;

    private LazyEntries(int size, IntFunction<byte[]> entry) {
        this.size = size;
        this.entry = entry;
    }

    /** The function must give equal bytes for an index each time */
    public static List<byte[]> of(int size, IntFunction<byte[]> entry) {
        return new LazyEntries(size, entry);
    }

    /** An immutable copy that does not read lazy entries. */
    public static List<byte[]> copyOf(List<byte[]> entries) {
        return entries instanceof LazyEntries ? entries : List.copyOf(entries);
    }

    public static List<byte[]> concat(List<byte[]> first, List<byte[]> second) {
        List<byte[]> head = copyOf(first);
        List<byte[]> tail = copyOf(second);
        return of(head.size() + tail.size(), i -> i < head.size() ? head.get(i) : tail.get(i - head.size()));
    }

    public static List<byte[]> map(List<byte[]> entries, Function<byte[], byte[]> change) {
        List<byte[]> all = copyOf(entries);
        return of(all.size(), i -> change.apply(all.get(i)));
    }

    @Override
    public byte[] get(int index) {
        return entry.apply(Objects.checkIndex(index, size));
    }

    @Override
    public int size() {
        return size;
    }
}
