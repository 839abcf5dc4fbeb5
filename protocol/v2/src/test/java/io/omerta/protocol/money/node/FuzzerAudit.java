package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.MoneyTerms.HOUR;
import static io.omerta.protocol.money.node.FuzzedNetwork.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.ledger.SignatureSnapshot;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What must hold in every history of {@link LedgerFuzzer}. */
final class FuzzerAudit {
    /** Three hours, and one for each further step of a chain of payments. */
    private static final int AGREEMENT_HOURS = 6;

    /** Balances are compared daily, and stand-ins need another day. */
    private static final int REPAIR_HOURS = 54;

    /** Nodes that may have missed statements for good, until their jury has repaired their ledgers. */
    private final Set<Node> incomplete = new LinkedHashSet<>();

    /** For each such node, the number of locks when it was repaired. It knows what those have paid only from balances. */
    private final Map<Node, Integer> missedLocks = new LinkedHashMap<>();

    /** Locks that no ledger may confirm. */
    final List<Hash> invalid = new ArrayList<>();

    private final FuzzedNetwork network;

    FuzzerAudit(FuzzedNetwork network) {
        this.network = network;
    }

    /** The node's ledger may be wrong until the episode ends. */
    void excuse(Node node) {
        incomplete.add(node);
    }

    boolean wasExcused(Node node) {
        return incomplete.contains(node) || missedLocks.containsKey(node);
    }

    /** Holds at any time. */
    void requireSafe(Node node) {
        node.money.books().requireInvariants(node.name);
        Settled own = node.money.books().own();
        invalid.forEach(lock -> assertFalse(own.counts(lock), "an invalid lock is confirmed"));
        List<TrueBalances.Entry> entries = network.truth.entries;
        for (TrueBalances.Entry entry : entries.subList(missedLocks.getOrDefault(node, 0), entries.size())) {
            Hash id = entry.lock.id();
            if (own.counts(id) && !incomplete.contains(node)) {
                assertTrue(
                        own.paidMicros(id) <= entry.paid,
                        () -> "lock " + network.truth.entries.indexOf(entry) + " pays " + own.paidMicros(id)
                                + " instead of " + entry.paid + " at " + node.name);
                assertTrue(own.capMicros(id) >= entry.paid, "money that is owed has returned to its payer");
                assertTrue(
                        node.money.clockSeconds() >= entry.lock.startSeconds() + HOUR,
                        "a lock is confirmed within its hour");
            }
        }
        long total = 0;
        for (Node member : network.members) {
            assertFalse(node.liars.contains(peer(member)), "an honest member is convicted");
            total += own.freeMicros(peer(member));
        }
        assertTrue(total <= MoneyMesh.FUNDS || incomplete.contains(node), "a ledger exceeds the money supply");
    }

    void awaitTrueLedgers() {
        long deadline = network.nowSeconds() + (long) HOUR * (incomplete.isEmpty() ? AGREEMENT_HOURS : REPAIR_HOURS);
        network.pass(network.any(70, 130));
        while (!errors().isEmpty() && network.nowSeconds() < deadline) {
            network.pass(15);
        }
        assertEquals(List.of(), errors(), "ledgers are wrong");
        network.members.forEach(this::requireEarnedTrust);
        incomplete.forEach(node -> missedLocks.put(node, network.truth.entries.size()));
        incomplete.clear();
    }

    private List<String> errors() {
        List<String> errors = new ArrayList<>();
        for (Node owner : network.members) {
            long free = network.truth.free(peer(owner), network.nowSeconds());
            for (Node node : network.members) {
                long error = node.money.books().own().freeMicros(peer(owner)) - free;
                if (error != 0) {
                    errors.add(node.name + " errs by " + error + " on " + owner.name);
                }
            }
            long usable = owner.money.wallet().freeMicros();
            if (usable > free
                    || usable + DisputedIncome.of(owner.money).heldMicros() < free
                    || !RestoredAccount.of(owner.money).maySign()) {
                errors.add(owner.name + " is blocked, or can spend " + usable + " of " + free);
            }
        }
        return errors;
    }

    private void requireEarnedTrust(Node node) {
        Belief trust = node.money.belief();
        for (PeerId other : trust.known()) {
            long earned = node.money.setup().introducedMicros().getOrDefault(other, 0L)
                    + network.truth.paid(peer(node), other)
                    + network.truth.paid(other, peer(node));
            assertTrue(trust.believedMicros(other, network.nowSeconds()) <= earned, "trust exceeds the trades");
        }
    }

    /** Stops a node for some minutes, and starts it from its journal, a snapshot or a checkpoint. That must lose nothing. */
    void restart(Node node) {
        node.isAsleep = true;
        network.mesh.runMinutes(6);
        node.isAsleep = false;
        node.money.advance(node.clockMillis());
        Map<String, Object> before = state(node.money);
        String source = network.any("journal", "snapshot", "checkpoint");
        if (!source.equals("journal")) {
            node.journal = new ArrayList<>(source.equals("snapshot") ? node.money.snapshot() : node.money.checkpoint());
        }
        SignatureSnapshot signatures = node.money.signatureSnapshot();
        node.start();
        state(node.money)
                .forEach((name, value) -> assertEquals(
                        before.get(name),
                        value,
                        () -> "a start from a " + source + " changes " + name + " at " + node.name));
        assertEquals(Optional.empty(), node.money.firstLostOf(signatures), "a restart loses a signature");
    }

    private Map<String, Object> state(MoneyNode money) {
        Map<String, Object> state = new LinkedHashMap<>();
        Books books = money.books();
        Belief trust = money.belief();
        long now = money.clockSeconds();
        List<PeerId> accounts = Stream.concat(
                        network.members.stream().map(FuzzedNetwork::peer),
                        network.truth.entries.stream().map(entry -> entry.lock.provider()))
                .distinct()
                .toList();
        state.put("balances", accounts.stream().map(books.own()::freeMicros).toList());
        state.put(
                "firm balances", accounts.stream().map(books.firm()::freeMicros).toList());
        state.put("last locks", accounts.stream().map(books::lastCounted).toList());
        state.put("convictions", accounts.stream().map(trust::isExcluded).toList());
        state.put(
                "trust",
                accounts.stream().map(peer -> trust.believedMicros(peer, now)).toList());
        state.put(
                "unrisked trust",
                accounts.stream().map(peer -> trust.spareMicros(peer, now)).toList());
        state.put("advances", trust.leftToPayMicros(MoneyMesh.FUNDS, now));
        state.put("risks", trust.risked().stream().sorted().map(trust::riskOf).toList());
        state.put("anchors", new TreeSet<>(money.anchors()));
        state.put("disputed income", DisputedIncome.of(money).heldMicros());
        state.put("the pending lock", money.signatures().pending().peek().map(MoneyLock::id));
        RestoredAccount restored = RestoredAccount.of(money);
        state.put("the restore", List.of(restored.maySign(), restored.silent(), restored.formerMillis()));
        return state;
    }
}
