package io.omerta.protocol.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds objects by a hash, by open addressing. The hashes stand side by side, so that a search touches no object but the one that
 * it finds. Peers who choose equal hashes can make a search as long as the table, whose size its owner bounds.
 */
final class Slots<T> {
    static final int NONE = -1;

    /** Never 0, which marks a free slot. */
    private int[] hashes = new int[8];

    private @Nullable Object[] objects = new Object[8];
    private int size;

    /** One less than the slots; here, so that a search need not wait for the length of an array. */
    private int mask = hashes.length - 1;

    int size() {
        return size;
    }

    /** The first slot of an object with that hash, or {@link #NONE}. */
    int first(int hash) {
        int mixed = mixed(hash);
        return from(home(mixed), mixed);
    }

    /** The next slot with the same hash, or {@link #NONE}. */
    int next(int slot) {
        return from(after(slot), hashes[slot]);
    }

    @SuppressWarnings("unchecked")
    T get(int slot) {
        return (T) Objects.requireNonNull(objects[slot]);
    }

    /** In no order that means anything. */
    List<T> all() {
        List<T> all = new ArrayList<>(size);
        for (int slot = 0; slot < hashes.length; slot++) {
            if (hashes[slot] != 0) {
                all.add(get(slot));
            }
        }
        return all;
    }

    void add(int hash, T object) {
        if (3 * ++size > 2 * hashes.length) {
            int[] fewer = hashes;
            @Nullable Object[] theirs = objects;
            hashes = new int[2 * fewer.length];
            objects = new Object[hashes.length];
            mask = hashes.length - 1;
            for (int slot = 0; slot < fewer.length; slot++) {
                if (fewer[slot] != 0) {
                    put(fewer[slot], theirs[slot]);
                }
            }
        }
        put(mixed(hash), object);
    }

    /** Removes that very object, which is there; those behind it move up where they may (Knuth 6.4, algorithm R). */
    @SuppressWarnings("ReferenceEquality") // that very object
    void remove(int hash, T object) {
        int free = first(hash);
        while (objects[free] != object) {
            free = next(free);
        }
        for (int slot = after(free); hashes[slot] != 0; slot = after(slot)) {
            if (((slot - home(hashes[slot])) & mask) >= ((slot - free) & mask)) {
                hashes[free] = hashes[slot];
                objects[free] = objects[slot];
                free = slot;
            }
        }
        hashes[free] = 0;
        objects[free] = null;
        size--;
    }

    private void put(int mixed, @Nullable Object object) {
        int slot = home(mixed);
        while (hashes[slot] != 0) {
            slot = after(slot);
        }
        hashes[slot] = mixed;
        objects[slot] = object;
    }

    private int from(int first, int mixed) {
        for (int slot = first; hashes[slot] != 0; slot = after(slot)) {
            if (hashes[slot] == mixed) {
                return slot;
            }
        }
        return NONE;
    }

    private static int mixed(int hash) {
        return hash * 0x9e3779b9 | 1;
    }

    private int home(int mixed) {
        return mixed >>> Integer.numberOfLeadingZeros(mask);
    }

    private int after(int slot) {
        return (slot + 1) & mask;
    }
}
