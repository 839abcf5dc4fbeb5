package io.omerta.protocol.v3.ledger;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Ids by a key, as linked rows of a store. Anybody can make a group long, so adding to one must not read it. */
final class Groups {
    record Link(@Nullable Hash earlier) {}

    private final Table<Hash, Hash> last;
    private final Table<Hash, Link> links;

    Groups(Store store, String name) {
        this.last = store.history(name + ".last", Codec.HASH, Codec.HASH);
        this.links = store.history(name + ".links", Codec.HASH, Codec.of(Link.class));
    }

    /** @param id is in no group */
    void add(Hash key, Hash id) {
        links.put(id, new Link(last.get(key)));
        last.put(key, id);
    }

    boolean contains(Hash id) {
        return links.get(id) != null;
    }

    /** In ascending order. */
    List<Hash> of(Hash key) {
        List<Hash> ids = new ArrayList<>(0);
        for (Hash id = last.get(key);
                id != null;
                id = requireNonNull(links.get(id)).earlier()) {
            ids.add(id);
        }
        Collections.sort(ids);
        return ids;
    }

    /** Returns what the group had. */
    List<Hash> dissolve(Hash key) {
        List<Hash> ids = of(key);
        if (!ids.isEmpty()) {
            last.remove(key);
            ids.forEach(links::remove);
        }
        return ids;
    }
}
