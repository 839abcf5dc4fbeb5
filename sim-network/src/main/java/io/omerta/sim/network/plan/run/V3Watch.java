package io.omerta.sim.network.plan.run;

import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.session.history.Dossier;
import io.omerta.sim.network.session.history.FirmPayment;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Notes after each step of an honest node what the audit cannot read from the ledgers at the end: what was firm, where and when. */
final class V3Watch {

    /** A payment or lock. */
    static final class Watched {
        final Hash id;

        /** The nodes at which it has been firm since they last lost their disk. */
        final SortedMap<Integer, FirmPayment> firm = new TreeMap<>();

        /** Those at which it was firm before that. */
        final SortedMap<Integer, FirmPayment> forgotten = new TreeMap<>();

        /** Since when it has been lost at nodes at which it was firm. */
        final SortedMap<Integer, Long> lostClockSeconds = new TreeMap<>();

        /** Of a lock, the highest total of any outcome that an honest node has held. */
        long claimedMicros;

        private Watched(Hash id) {
            this.id = id;
        }
    }

    /** A payment that an honest owner has ordered. */
    static final class Spent {
        final int payer;
        final PeerId payee;
        final long micros;
        final long orderedNanos;

        /** Null until the node has signed it. */
        @Nullable
        Hash id;

        /** From the order until it counted at its payee; -1 until then. */
        long delayNanos = -1;

        String refusal = "";

        private Spent(int payer, PeerId payee, long micros, long orderedNanos) {
            this.payer = payer;
            this.payee = payee;
            this.micros = micros;
            this.orderedNanos = orderedNanos;
        }
    }

    /** A node has lost its disk. */
    record Restore(int node, long clockSeconds) {}

    private record Arrival(int node, Hash lock) {}

    final Dossier dossier;

    /** Null unless somebody watches. */
    @Nullable
    LedgerSteps steps;

    private final Arena arena;
    private final Map<Hash, Watched> entries = new LinkedHashMap<>();
    private final List<Spent> spent = new ArrayList<>();
    private final Map<Arrival, Long> closingSeconds = new LinkedHashMap<>();
    private final List<Restore> restores = new ArrayList<>();
    private final Map<Hash, Fact> orders = new LinkedHashMap<>();
    private final BitSet changed = new BitSet();

    V3Watch(Arena arena) {
        this.arena = arena;
        this.dossier = new Dossier(arena.members::node);
    }

    V3Observer observer(int node) {
        return new V3Observer() {
            @Override
            public void taken(Statement statement) {
                V3Watch.this.taken(node, statement);
            }

            @Override
            public void paid(PeerId payee, long micros, Hash id) {
                unanswered(node)
                        .filter(order -> order.payee.equals(payee) && order.micros == micros)
                        .findFirst()
                        .ifPresent(order -> order.id = id);
            }

            @Override
            public void refused(String why) {
                unanswered(node).findFirst().ifPresent(order -> order.refusal = why);
            }
        };
    }

    private Stream<Spent> unanswered(int payer) {
        return spent.stream().filter(order -> order.payer == payer && order.id == null && order.refusal.isEmpty());
    }

    private void taken(int node, Statement statement) {
        if (arena.floods.ids().contains(statement.id())) {
            return;
        }
        changed.set(node);
        dossier.taken(node, arena.history(node), statement);
        if (steps != null) {
            steps.taken(statement);
        }
        switch (statement.kind()) {
            case PAYMENT, LOCK -> entries.computeIfAbsent(statement.id(), Watched::new);
            case CLOSING ->
                closingSeconds.putIfAbsent(new Arrival(node, statement.names().get(0)), arena.clockSeconds());
            case TERM, ADMISSION, REMOVAL -> orders.computeIfAbsent(statement.id(), arena.history(node)::fact);
            default -> {}
        }
    }

    Spent ordered(int payer, PeerId payee, long micros) {
        Spent order = new Spent(payer, payee, micros, arena.kernel.now());
        spent.add(order);
        return order;
    }

    /** What only the lost disk knew is outside the guarantees, unless it was lost before. */
    void restored(int node, Archive backup) {
        restores.add(new Restore(node, arena.clockSeconds()));
        dossier.restored(node, backup::holds);
        for (Watched entry : entries.values()) {
            if (entry.lostClockSeconds.containsKey(node)) {
                continue;
            }
            FirmPayment was = entry.firm.remove(node);
            if (was != null) {
                entry.forgotten.merge(node, was, (one, other) -> one.micros() > other.micros() ? one : other);
            }
        }

        changed.set(node);
    }

    /** A node has had an input. Returns whether that changed its statements. */
    boolean read(int node) {
        if (!changed.get(node)) {
            return false;
        }
        changed.clear(node);
        History history = arena.history(node);
        dossier.read(node, history);
        for (Watched entry : entries.values()) {
            readFirm(node, entry);
            readLoss(node, entry);
            entry.claimedMicros = Math.max(entry.claimedMicros, claimedMicros(history, entry.id));
        }

        for (Spent order : spent) {
            if (order.delayNanos < 0
                    && order.id != null
                    && arena.members.node(order.payee) == node
                    && history.ledger().counts(paying(history.ledger(), history, order.id))) {
                order.delayNanos = arena.kernel.now() - order.orderedNanos;
            }
        }
        if (steps != null) {
            steps.read(node);
        }
        return true;
    }

    /** Whether a node has lost a payment or lock that was firm there. */
    boolean isLost(int node, Hash id) {
        return entry(id)
                .filter(entry -> entry.lostClockSeconds.containsKey(node))
                .isPresent();
    }

    /** The payment that pays for this one: itself, unless another has paid its request. */
    static Hash paying(Ledger ledger, History statements, Hash id) {
        return statements.fact(id) instanceof Fact.Payment payment && payment.request() != null
                ? Objects.requireNonNullElse(ledger.paymentFor(payment.account(), payment.request()), id)
                : id;
    }

    /** The highest total among the outcomes of a lock; 0 for a payment. */
    static long claimedMicros(History history, Hash id) {
        return history.fact(id) instanceof Fact.Lock lock
                ? history.slots().candidates(Slot.outcomeOf(lock)).stream()
                        .mapToLong(outcome -> ((Fact.Outcome) outcome).totalMicros())
                        .reduce(0, Math::max)
                : 0;
    }

    private void readFirm(int node, Watched entry) {
        FirmPayment raised =
                FirmPayment.ifRaised(entry.firm.get(node), arena.history(node).firm(), entry.id);
        if (raised != null) {
            entry.firm.put(node, raised);
        }
    }

    private void readLoss(int node, Watched entry) {
        FirmPayment was = entry.firm.get(node);
        if (was != null && was.isLostIn(arena.history(node).ledger())) {
            entry.lostClockSeconds.putIfAbsent(node, arena.clockSeconds());
        } else {
            entry.lostClockSeconds.remove(node);
        }
    }

    // ---- For the audit

    Collection<Watched> entries() {
        return entries.values();
    }

    Optional<Watched> entry(Hash id) {
        return Optional.ofNullable(entries.get(id));
    }

    List<Spent> spent() {
        return spent;
    }

    /** The terms, admissions and removals, in the order in which they first reached an honest node. */
    Collection<Fact> orders() {
        return orders.values();
    }

    Stream<Restore> restores(int node) {
        return restores.stream().filter(restore -> restore.node() == node);
    }

    /** Whether a node had a closing of a lock by a time of its clock. */
    boolean hadClosing(int node, Hash lock, long clockSeconds) {
        return closingSeconds.getOrDefault(new Arrival(node, lock), Long.MAX_VALUE) <= clockSeconds;
    }
}
