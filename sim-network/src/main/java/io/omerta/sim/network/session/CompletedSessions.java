package io.omerta.sim.network.session;

import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.kernel.VirtualTime;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Finds the sessions that observers may forget: honest parties ended all three transactions a day ago. Other sessions
 * stay, because a party that was offline or is faulty may still act in them.
 *
 * <p>Of a forgotten session there remain its output rows (0.13 kB), ids for replay protection and entries of caches; only the
 * rows grow without limit. Chains (2 kB per session) stay if restarts, faulty nodes or changed transactions may read them.
 */
final class CompletedSessions {
    private static final List<String> TRANSACTIONS = List.of("00@2", "01@2", "02@3");
    private static final List<String> PARTIES = List.of("Consumer", "Provider");
    private static final int ALL_ENDED = (1 << (TRANSACTIONS.size() * PARTIES.size())) - 1;

    private record Completed(Hash session, long atNanos) {}

    /** One bit for each state machine of the parties that has ended. */
    private final Map<Hash, Integer> ended = new LinkedHashMap<>();

    private final Queue<Completed> completed = new ArrayDeque<>();
    private final Consumer<Hash> retire;

    CompletedSessions(Consumer<Hash> retire) {
        this.retire = retire;
    }

    /** A state machine of an honest node has ended. */
    void ended(SessionKey key, long nowNanos) {
        int transaction = TRANSACTIONS.indexOf(key.transaction());
        int party = PARTIES.indexOf(key.role());
        if (transaction >= 0
                && party >= 0
                && ended.merge(key.session(), 1 << (transaction * PARTIES.size() + party), (a, b) -> a | b)
                        == ALL_ENDED) {
            ended.remove(key.session());
            completed.add(new Completed(key.session(), nowNanos));
        }
        while (!completed.isEmpty() && nowNanos - completed.element().atNanos >= VirtualTime.DAY) {
            retire.accept(completed.remove().session);
        }
    }
}
