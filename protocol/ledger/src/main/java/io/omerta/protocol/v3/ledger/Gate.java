package io.omerta.protocol.v3.ledger;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact.OfOffice;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Holds statements of office back until all that they need has arrived and passed. */
final class Gate {
    private static final String COUNT = "count";

    private final Table<Hash, Fact> facts;
    private final Function<OfOffice, List<Hash>> needs;
    private final Consumer<OfOffice> pass;

    /** By one statement that each lacks. */
    private final Groups waiting;

    /** Spares most statements a look at {@link #waiting}. */
    private final Map<String, Long> count;

    Gate(
            Store store,
            String name,
            Table<Hash, Fact> facts,
            Function<OfOffice, List<Hash>> needs,
            Consumer<OfOffice> pass) {
        this.facts = facts;
        this.needs = needs;
        this.pass = pass;
        this.waiting = new Groups(store, name);
        this.count = store.summary(name + ".count", Codec.TEXT, Codec.LONG);
    }

    boolean hasPassed(Hash id) {
        return facts.get(id) != null && (count.isEmpty() || !waiting.contains(id));
    }

    /** Call it for each new fact. */
    void arrived(Fact fact) {
        if ((fact instanceof OfOffice office && !offer(office)) || count.isEmpty()) {
            return;
        }
        Deque<Hash> passed = new ArrayDeque<>(List.of(fact.id()));
        while (!passed.isEmpty()) {
            Hash key = passed.remove();
            List<Hash> freed = waiting.dissolve(key);
            // One of them may need another, so none counts as passed before its own turn.
            Set<Hash> undecided = new LinkedHashSet<>(freed);
            for (Hash id : freed) {
                undecided.remove(id);
                count.compute(COUNT, (unused, before) -> before == 1 ? null : before - 1);
                if (offer((OfOffice) requireNonNull(facts.get(id)), undecided)) {
                    passed.add(id);
                }
            }
        }
    }

    private boolean offer(OfOffice fact) {
        return offer(fact, Collections.emptySet());
    }

    private boolean offer(OfOffice fact, Set<Hash> undecided) {
        for (Hash need : needs.apply(fact).reversed()) {
            if (undecided.contains(need) || !hasPassed(need)) {
                waiting.add(need, fact.id());
                count.merge(COUNT, 1L, Long::sum);
                return false;
            }
        }
        pass.accept(fact);
        return true;
    }
}
