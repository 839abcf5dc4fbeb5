package io.omerta.cli.comparison;

import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the nodes' ledgers say at the end of a run, in terms that mean the same wherever it has run. */
final class Ledgers {
    /**
     * What one ledger says of a session.
     *
     * @param standing of its lock, in words
     */
    record Entry(String standing, long paidMicros) {
        static final Entry UNKNOWN = new Entry("no lock", 0);
    }

    /** An account in the ledger of a node. */
    record View(int node, int account) implements Comparable<View> {
        @Override
        public int compareTo(View other) {
            return node == other.node ? Integer.compare(account, other.account) : Integer.compare(node, other.node);
        }

        @Override
        public String toString() {
            return "node_" + account + " in the ledger of node_" + node;
        }
    }

    private final List<PeerId> peers;
    private final Map<Hash, SessionTally.Deal> deals;
    private final Map<Hash, Map<Integer, Entry>> entries = new TreeMap<>();
    private final Map<View, Long> restMicros = new TreeMap<>();
    private @Nullable Members members;

    /** @param deals by session */
    Ledgers(List<PeerId> peers, Map<Hash, SessionTally.Deal> deals) {
        this.peers = List.copyOf(peers);
        this.deals = Map.copyOf(deals);
    }

    /** Takes down what the ledger of a node says now. */
    void read(int node, History history) {
        Ledger ledger = history.ledger();
        members = history.members();
        for (int account = 0; account < peers.size(); account++) {
            restMicros.put(new View(node, account), ledger.balanceMicros(peers.get(account)));
        }
        deals.forEach((session, deal) -> {
            long paid = ledger.paidMicros(deal.lock());
            entries.computeIfAbsent(session, any -> new TreeMap<>())
                    .put(node, new Entry(standing(history, deal), paid));
            restMicros.merge(new View(node, deal.consumer()), paid, Long::sum);
            restMicros.merge(new View(node, deal.provider()), -paid, Long::sum);
        });
    }

    private static String standing(History history, SessionTally.Deal deal) {
        if (!history.ledger().isOnChain(deal.lock())) {
            return Entry.UNKNOWN.standing();
        } else if (!history.ledger().counts(deal.lock())) {
            return "a lock that waits for money";
        }
        long paid = history.ledger().paidMicros(deal.lock());
        return (history.firm().counts(deal.lock()) ? "a firm lock" : "a lock that is not firm")
                + (paid == 0
                        ? ", unpaid"
                        : paid == deal.closedMicros() ? ", paid as closed" : ", paid otherwise than closed");
    }

    Entry entry(Hash session, int node) {
        return entries.getOrDefault(session, Map.of()).getOrDefault(node, Entry.UNKNOWN);
    }

    /** What a session has paid by its consumer's ledger. */
    long paidMicros(Hash session) {
        SessionTally.Deal deal = deals.get(session);
        return deal == null ? 0 : entry(session, deal.consumer()).paidMicros();
    }

    /** Balances without the payments of sessions: grants, less fees and open locks. They do not depend on the length of a rental. */
    Map<View, Long> restMicros() {
        return new TreeMap<>(restMicros);
    }

    /** The steward and the witnesses; null if no node ran at the end. */
    @Nullable
    Members members() {
        return members;
    }

    int nodes() {
        return peers.size();
    }
}
