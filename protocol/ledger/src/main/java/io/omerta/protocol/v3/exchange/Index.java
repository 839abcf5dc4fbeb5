package io.omerta.protocol.v3.exchange;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The keys that are reconciled, as a Merkle tree in the store. Equal sets have equal digests. Changes enter the tree in batches, and a
 * digest is computed when somebody asks for it.
 */
final class Index {
    static final Hash EMPTY = Hash.ofWords(0, 0, 0, 0);

    /** More keys than this that agree in all digits of a range would take a break of the hash function. */
    static final int LEAF_KEYS_MAX = 16;

    private static final int BATCH = 256;

    /** Otherwise the first question after a long download would change the whole tree at once, in the heap. */
    private static final int UNHASHED_CHANGES_MAX = 16 * BATCH;

    private static final HashDomain LEAF = HashDomain.of("omerta.v3.index.leaf");
    private static final HashDomain BRANCH = HashDomain.of("omerta.v3.index.branch");

    /**
     * A range that has keys.
     *
     * @param keys of a leaf, in ascending order; null for a branch
     * @param digest null until it is needed
     */
    record Node(long size, @Nullable List<Key> keys, @Nullable Hash digest) {
        static Node leaf(List<Key> keys) {
            return new Node(keys.size(), List.copyOf(keys), null);
        }
    }

    private final Hasher hasher;
    private final Table<Range, Node> nodes;

    /** Whether each key is to be added or removed. */
    private final Map<Key, Boolean> pending;

    private long changes;

    Index(Store store, Hasher hasher) {
        this.hasher = hasher;
        this.nodes = store.history("index.nodes", Codec.of(Range.class), Codec.of(Node.class));
        this.pending = store.commonSummary("index.pending", Codec.of(Key.class), Codec.FLAG);
    }

    void set(Key key, boolean isIncluded) {
        pending.put(key, isIncluded);
        if (++changes % UNHASHED_CHANGES_MAX == 0) {
            digest(Range.ALL);
        } else if (pending.size() >= BATCH) {
            flush();
        }
    }

    Hash digest(Range range) {
        flush();
        Node stored = nodes.get(range);
        Node node = stored == null ? find(range) : stored;
        if (node.digest() != null) {
            return node.digest();
        }
        Hash digest = node.size() == 0
                ? EMPTY
                : hasher.hash(node.keys() == null ? BRANCH : LEAF, ValueList.of(hashes(range, node)));
        if (stored != null) {
            nodes.put(range, new Node(node.size(), node.keys(), digest));
        }
        return digest;
    }

    /** Gives all keys in ascending order. */
    void forEach(Consumer<Key> action) {
        flush();
        forEachIn(Range.ALL, action);
    }

    private void forEachIn(Range range, Consumer<Key> action) {
        Node node = nodes.get(range);
        if (node != null && node.keys() != null) {
            node.keys().forEach(action);
        } else if (node != null) {
            IntStream.range(0, Range.PARTS).forEach(digit -> forEachIn(range.part(digit), action));
        }
    }

    /** Skips branches with a single part, each of which would cost a round trip. */
    Message.Description describe(Range range) {
        flush();
        Node node = find(range);
        List<Hash> hashes = hashes(range, node);
        if (node.keys() == null) {
            int[] used = IntStream.range(0, Range.PARTS)
                    .filter(digit -> !hashes.get(digit).equals(EMPTY))
                    .toArray();
            if (used.length == 1) {
                return describe(range.part(used[0]));
            }
        }
        return new Message.Description(range, node.keys() != null, hashes);
    }

    private List<Hash> hashes(Range range, Node node) {
        List<Key> keys = node.keys();
        return keys == null
                ? IntStream.range(0, Range.PARTS)
                        .mapToObj(digit -> digest(range.part(digit)))
                        .toList()
                : keys.stream().map(Key::id).toList();
    }

    /** The node of a range. One that is not stored is empty, or lies within a leaf. */
    private Node find(Range range) {
        Node node = nodes.get(range);
        if (node != null) {
            return node;
        }
        List<Key> around = range.equals(Range.ALL) ? null : find(range.whole()).keys();
        return Node.leaf(
                around == null
                        ? List.of()
                        : around.stream().filter(range::contains).toList());
    }

    private void flush() {
        if (!pending.isEmpty()) {
            change(Range.ALL, pending.keySet().stream().sorted().toList());
            pending.clear();
        }
    }

    /** Applies the pending changes of some keys, and returns by how much the range has grown. */
    private long change(Range range, List<Key> changed) {
        Node node = Objects.requireNonNullElse(nodes.get(range), Node.leaf(List.of()));
        if (node.keys() != null) {
            List<Key> keys = new ArrayList<>(node.keys());
            for (Key key : changed) {
                int place = Collections.binarySearch(keys, key);
                boolean isIncluded = pending.getOrDefault(key, false);
                if (isIncluded && place < 0) {
                    keys.add(~place, key);
                } else if (!isIncluded && place >= 0) {
                    keys.remove(place);
                }
            }
            build(range, keys);
            return keys.size() - node.size();
        }
        long growth = 0;
        for (List<Key> part : parts(range, changed)) {
            growth += change(range.part(range.digitOf(part.get(0))), part);
        }
        if (node.size() + growth > LEAF_KEYS_MAX) {
            nodes.put(range, new Node(node.size() + growth, null, null));
        } else {
            build(range, takeLeaves(range));
        }
        return growth;
    }

    private void build(Range range, List<Key> keys) {
        if (keys.isEmpty()) {
            nodes.remove(range);
        } else if (keys.size() <= LEAF_KEYS_MAX || !range.hasParts()) {
            nodes.put(range, Node.leaf(keys));
        } else {
            nodes.put(range, new Node(keys.size(), null, null));
            parts(range, keys).forEach(part -> build(range.part(range.digitOf(part.get(0))), part));
        }
    }

    /** Removes the parts of a branch that has become small, and returns their keys. */
    private List<Key> takeLeaves(Range range) {
        List<Key> keys = new ArrayList<>();
        for (int digit = 0; digit < Range.PARTS; digit++) {
            Node part = nodes.get(range.part(digit));
            if (part != null) {
                keys.addAll(requireNonNull(part.keys()));
                nodes.remove(range.part(digit));
            }
        }
        return keys;
    }

    /** Splits sorted keys by their next digit. */
    private static List<List<Key>> parts(Range range, List<Key> keys) {
        List<List<Key>> parts = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= keys.size(); end++) {
            if (end == keys.size() || range.digitOf(keys.get(end)) != range.digitOf(keys.get(start))) {
                parts.add(keys.subList(start, end));
                start = end;
            }
        }
        return parts;
    }
}
