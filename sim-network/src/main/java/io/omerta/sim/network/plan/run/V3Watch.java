package io.omerta.sim.network.plan.run;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.world.FirmPayment;
import java.util.ArrayList;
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

    private final Arena arena;
    private final Map<Hash, Watched> entries = new LinkedHashMap<>();
    private final List<Spent> spent = new ArrayList<>();
    private final Map<Arrival, Long> closingSeconds = new LinkedHashMap<>();
    private final List<Restore> restores = new ArrayList<>();
    private final Map<Hash, Fact> orders = new LinkedHashMap<>();

    V3Watch(Arena arena) {
        this.arena = arena;
    }

    void paid(int node, PeerId payee, long micros, Hash id) {
        unanswered(node)
                .filter(order -> order.payee.equals(payee) && order.micros == micros)
                .findFirst()
                .ifPresent(order -> order.id = id);
    }

    void refused(int node, String why) {
        unanswered(node).findFirst().ifPresent(order -> order.refusal = why);
    }

    private Stream<Spent> unanswered(int payer) {
        return spent.stream().filter(order -> order.payer == payer && order.id == null && order.refusal.isEmpty());
    }

    void taken(int node, Statement statement) {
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
    void restored(int node) {
        restores.add(new Restore(node, arena.clockSeconds()));
        for (Watched entry : entries.values()) {
            if (entry.lostClockSeconds.containsKey(node)) {
                continue;
            }
            FirmPayment was = entry.firm.remove(node);
            if (was != null) {
                entry.forgotten.merge(node, was, (one, other) -> one.micros() > other.micros() ? one : other);
            }
        }
    }

    /** An input has changed the statements of a node. */
    void read(int node) {
        History history = arena.history(node);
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
