package io.omerta.sim.network.plan.run;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyEffects;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks that a node would keep its money through compaction and a restart. A plan has no crash and ends before anything is pruned, so
 * this runs after it.
 */
final class RestartAudit {
    /** By then locks without a grace period are pruned; then those with one, and deposits have returned. */
    private static final List<Integer> LATER_DAYS = List.of(20, 50);

    private static final long OFFLINE_SECONDS = 600;

    private static final class Disconnected implements MoneyEffects {
        @Override
        public void send(PeerId to, Parcel payload) {}

        @Override
        public void append(byte[] entry) {}

        @Override
        public boolean keepsEntries() {
            return false;
        }
    }

    private final String node;
    private final NodeIdentity identity;
    private final MoneySetup setup;
    private final Map<String, PeerId> accounts;

    RestartAudit(String node, NodeIdentity identity, MoneySetup setup, Map<String, PeerId> accounts) {
        this.node = node;
        this.identity = identity;
        this.setup = setup;
        this.accounts = accounts;
    }

    /**
     * Takes a node offline for good. Restarts a copy of it then, and again after weeks.
     *
     * @throws IllegalStateException if it then has other balances, trust, risks or signatures
     */
    void require(MoneyNode running) {
        long nowSeconds = running.books().nowSeconds();
        // A crash may undo what was confirmed since the last tick. Going offline records that time.
        running.writeTo(new Disconnected());
        running.advance(1000 * (nowSeconds + OFFLINE_SECONDS));
        MoneyNode copy = restarted(running, running.snapshot());
        for (int days : LATER_DAYS) {
            copy.advance(1000 * (nowSeconds + days * (long) MoneyTerms.DAY));
            Map<String, Object> before = state(copy);
            List<byte[]> journal = copy.checkpoint();
            requireSame(before, copy, "pruning");
            copy = restarted(copy, journal);
        }
    }

    /** A node with this journal, which must have the state of the original. */
    MoneyNode restarted(MoneyNode original, List<byte[]> journal) {
        MoneyNode copy = new MoneyNode(identity, setup, new MoneyObserver() {});
        copy.start(journal, 1000 * original.books().settledSeconds());
        requireSame(state(original), copy, "a restart");
        copy.firstLostOf(original.signatureSnapshot()).ifPresent(lost -> {
            throw new IllegalStateException(node + ": a restart loses " + lost);
        });
        return copy;
    }

    private void requireSame(Map<String, Object> expected, MoneyNode changed, String cause) {
        changed.books().requireInvariants(node + " after " + cause);
        state(changed).forEach((name, value) -> {
            if (!Objects.equals(expected.get(name), value)) {
                throw new IllegalStateException(
                        node + ": " + cause + " changes " + name + " from " + expected.get(name) + " to " + value);
            }
        });
    }

    private Map<String, Object> state(MoneyNode money) {
        Books books = money.books();
        Belief trust = money.belief();
        long now = books.settledSeconds();
        Map<String, Object> state = new LinkedHashMap<>();
        accounts.forEach((name, account) -> {
            state.put("the balance of " + name, books.own().freeMicros(account));
            state.put("the firm balance of " + name, books.firm().freeMicros(account));
            state.put("the last confirmed lock of " + name, books.lastCounted(account));
            state.put("the trust in " + name, trust.believedMicros(account, now));
            state.put("the unrisked trust in " + name, trust.spareMicros(account, now));
            state.put("the conviction of " + name, trust.isExcluded(account));
        });
        Map<Hash, Object> risks = new LinkedHashMap<>();
        trust.risked().forEach(lock -> risks.put(lock, trust.riskOf(lock)));
        state.put("the risks", risks);
        return state;
    }
}
