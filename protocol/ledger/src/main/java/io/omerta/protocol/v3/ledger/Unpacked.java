package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.ledger.Fact.Batch;
import io.omerta.protocol.v3.ledger.Fact.Needs;
import io.omerta.protocol.v3.ledger.Fact.Opening;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What statements name and pin, with the contents of their batches. Each batch is read once, however often it is named. */
final class Unpacked {
    private final Function<Hash, @Nullable Fact> facts;
    private final Set<Hash> offices = new LinkedHashSet<>();
    private final List<Hash> money = new ArrayList<>();
    private final List<Hash> pinned = new ArrayList<>();

    private Unpacked(Function<Hash, @Nullable Fact> facts) {
        this.facts = facts;
    }

    static Set<Hash> named(Needs needs, Function<Hash, @Nullable Fact> facts) {
        Unpacked all = new Unpacked(facts);
        all.read(needs);
        all.offices.addAll(all.money);
        return all.offices;
    }

    /** In the order of the openings, and of each one's batches. */
    static List<Hash> pinned(List<Opening> openings, Function<Hash, @Nullable Fact> facts) {
        Unpacked all = new Unpacked(facts);
        for (Opening opening : openings) {
            all.read(opening.needs());
            all.pinned.addAll(opening.pinned());
        }
        return all.pinned;
    }

    private void read(Needs needs) {
        money.addAll(needs.money());
        Deque<Hash> unread = new ArrayDeque<>(needs.offices());
        while (!unread.isEmpty()) {
            Hash id = unread.pop();
            if (offices.add(id) && facts.apply(id) instanceof Batch batch) {
                pinned.addAll(batch.pinned());
                money.addAll(batch.needs().money());
                batch.needs().offices().reversed().forEach(unread::push);
            }
        }
    }
}
