package io.omerta.protocol.gossip;

import io.omerta.protocol.crypto.SeededSampling;
import io.omerta.protocol.gossip.ItemStore.Held;
import java.util.ArrayList;
import java.util.List;

/** Compares the items of two peers and brings each what it lacks; see {@link SetComparison}. */
final class Reconciliation {
    /** After so many bytes of items an answer is complete; the next comparison brings the rest. */
    static final int ANSWER_BYTES = 1 << 16;

    private final ItemStore store;
    private final SetComparison comparison;

    Reconciliation(ItemStore store, SeededSampling draws) {
        this(store, store.marks(), draws);
    }

    /** @param marks of the items to compare */
    Reconciliation(ItemStore store, KeyTree marks, SeededSampling draws) {
        this.store = store;
        this.comparison = new SetComparison(marks, draws);
    }

    /** The first step. */
    Reconcile begin() {
        return new Reconcile(List.of(comparison.begin()), List.of(), List.of());
    }

    /** The next step after one of a neighbour; it says nothing if there is none. */
    Reconcile answer(Reconcile step) {
        SetComparison.Step next = comparison.answer(
                step.probes(), step.wanted(), Reconcile.PROBES_MAX, Reconcile.WANTED_MAX, Reconcile.ITEMS_MAX);
        return new Reconcile(next.probes(), next.wanted(), items(next.surplus()));
    }

    private List<GossipItem> items(List<Mark> marks) {
        List<GossipItem> items = new ArrayList<>();
        int bytes = 0;
        for (Mark mark : marks) {
            Held held = store.get(mark);
            if (held != null && (items.isEmpty() || bytes + held.bytes() <= ANSWER_BYTES)) {
                items.add(held.item());
                bytes += held.bytes();
            }
        }
        return items;
    }
}
