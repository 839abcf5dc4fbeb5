package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.session.history.FirmPayment;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Notes after each step of an honest node what the audit cannot read from the ledgers at the end: what was firm, where and when. */
final class V3Watch {
    /** A steward seals a split after this long without new testimony. */
    private static final long SPLIT_SECONDS = 3L * MoneyTerms.DAY;

    /** The part of a member list that guarantees depend on. */
    record Offices(List<PeerId> witnesses) {
        PeerId steward() {
            return witnesses.get(0);
        }
    }

    /** A payment or lock. */
    static final class Watched {
        final Hash id;

        /** The nodes at which it has been firm since they last lost their disk. */
        final SortedMap<Integer, FirmPayment> firm = new TreeMap<>();

        /** Those at which it was firm before that. */
        final SortedMap<Integer, FirmPayment> forgotten = new TreeMap<>();

        /** Since when it has been lost at nodes at which it was firm. */
        final SortedMap<Integer, Long> lostClockSeconds = new TreeMap<>();

        /** The lists under which it became firm, and all that owners have brought about since. */
        final Set<Offices> lists = new LinkedHashSet<>();

        /** By honest steward, what it paid in its firm ledger when that last had to seal. */
        final SortedMap<Integer, FirmPayment> sealed = new TreeMap<>();

        /** Of a lock, the highest total of any outcome that an honest node has held. */
        long claimedMicros;

        /** When it last became firm somewhere, or paid more there. */
        long firmSeconds;

        boolean wasFirmAtSteward;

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

    /** An honest steward has sealed a slot in which it saw no quorum, while it had all that these nodes knew. */
    record SealedSplit(long seconds, List<Integer> inTouch) {}

    /**
     * A node has lost its disk.
     *
     * @param forgetsTestimony whether it had testified since the backup
     */
    record Restore(int node, long clockSeconds, boolean forgetsTestimony) {}

    private record Arrival(int node, Hash lock) {}

    private final Arena arena;
    private final Map<Hash, Watched> entries = new LinkedHashMap<>();
    private final List<Spent> spent = new ArrayList<>();
    private final List<Offices> lists = new ArrayList<>();
    private final Map<Integer, Offices> listsRead = new TreeMap<>();
    private final Map<Arrival, Long> closingSeconds = new LinkedHashMap<>();
    private final Map<Slot, Long> splitSinceSeconds = new LinkedHashMap<>();
    private final Map<Integer, Long> testifiedSeconds = new TreeMap<>();
    private final List<Restore> restores = new ArrayList<>();
    private final List<SealedSplit> sealedSplits = new ArrayList<>();
    private final BitSet changed = new BitSet();
    private final BitSet sealing = new BitSet();

    /** The nodes that have signed no list since the members last appointed a steward. */
    private final BitSet passedOver = new BitSet();

    /** The nodes whose next list is that of a backup. It is no new one, even if it names them as the steward. */
    private final BitSet atBackup = new BitSet();

    private boolean ownersChangeLists;

    V3Watch(Arena arena) {
        this.arena = arena;
        lists.add(new Offices(arena.members.peers(arena.roster.witnesses())));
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
        switch (statement.kind()) {
            case PAYMENT, LOCK -> entries.computeIfAbsent(statement.id(), Watched::new);
            case CLOSING -> closingSeconds.putIfAbsent(
                    new Arrival(node, statement.names().get(0)), arena.clockSeconds());
            case SEAL -> {
                if (isOwn(node, statement)) {
                    sealing.set(node);
                }
            }
            case TESTIMONY -> {
                if (isOwn(node, statement)) {
                    testifiedSeconds.put(node, arena.seconds());
                }
            }
            default -> {}
        }
    }

    private boolean isOwn(int node, Statement statement) {
        return Structs.field(statement.struct(), "signer").equals(arena.members.peer(node));
    }

    Spent ordered(int payer, PeerId payee, long micros) {
        Spent order = new Spent(payer, payee, micros, arena.kernel.now());
        spent.add(order);
        return order;
    }

    /** @param steward the honest node that is about to sign a list, and must seal first; -1 if the steward is the attacker's */
    void listIsToChange(int steward) {
        ownersChangeLists = true;
        if (steward >= 0) {
            passedOver.clear(steward);
        }
        if (steward >= 0 && arena.ledger(steward).office().unheardPeers().isEmpty()) {
            noteSealed(steward);
        }
    }

    void appointed() {
        passedOver.set(0, arena.nodes());
    }

    /** A handover must pin all of a steward's seals, but an appointed steward can pin only those that have reached it. */
    boolean mayHaveUnpinnedSeals(int steward) {
        History history = arena.history(steward);
        PeerId peer = arena.members.peer(steward);
        return passedOver.get(steward)
                && !history.members().steward().equals(peer)
                && !history.members().pinned().containsAll(history.heads(peer));
    }

    /** What only the lost disk knew is outside the guarantees, unless it was lost before. */
    void restored(int node, long backupSeconds) {
        restores.add(
                new Restore(node, arena.clockSeconds(), testifiedSeconds.getOrDefault(node, -1L) >= backupSeconds));
        for (Watched entry : entries.values()) {
            if (entry.lostClockSeconds.containsKey(node)) {
                continue;
            }
            FirmPayment was = entry.firm.remove(node);
            if (was != null) {
                entry.forgotten.merge(node, was, (one, other) -> one.micros() > other.micros() ? one : other);
            }
            entry.sealed.remove(node);
        }
        atBackup.set(node);
        changed.set(node);
    }

    /** A node has had an input. Returns whether that changed its statements or its list. */
    boolean read(int node) {
        History history = arena.history(node);
        Offices list = new Offices(history.members().witnesses());
        boolean hasNewList = !list.equals(listsRead.put(node, list)) && !atBackup.get(node);
        atBackup.clear(node);
        if (!hasNewList && !changed.get(node)) {
            return false;
        }
        changed.clear(node);
        boolean isSteward = list.steward().equals(arena.members.peer(node));
        if (hasNewList && ownersChangeLists && !list.equals(newestList()) && (isSteward || !lists.contains(list))) {
            lists.add(list);
            entries.values().stream().filter(entry -> !entry.lists.isEmpty()).forEach(entry -> entry.lists.add(list));
        }
        for (Watched entry : entries.values()) {
            readFirm(node, entry, list);
            readLoss(node, entry);
            entry.claimedMicros = Math.max(entry.claimedMicros, claimedMicros(history, entry.id));
        }
        if (isSteward) {
            readSplits(node);
        }
        if (sealing.get(node) && isSteward) {
            noteSealed(node);
        }
        sealing.clear(node);
        for (Spent order : spent) {
            if (order.delayNanos < 0
                    && order.id != null
                    && arena.members.node(order.payee) == node
                    && history.ledger().counts(order.id)) {
                order.delayNanos = arena.kernel.now() - order.orderedNanos;
            }
        }
        return true;
    }

    /** The highest total among the outcomes of a lock; 0 for a payment. */
    static long claimedMicros(History history, Hash id) {
        return history.fact(id) instanceof Fact.Lock lock
                ? history.slots().candidates(Slot.outcomeOf(lock)).stream()
                        .mapToLong(outcome -> ((Fact.Outcome) outcome).totalMicros())
                        .reduce(0, Math::max)
                : 0;
    }

    private void readFirm(int node, Watched entry, Offices list) {
        FirmPayment raised =
                FirmPayment.ifRaised(entry.firm.get(node), arena.history(node).firm(), entry.id);
        if (raised != null) {
            entry.firm.put(node, raised);
            entry.firmSeconds = arena.seconds();
            entry.wasFirmAtSteward |= list.steward().equals(arena.members.peer(node));
            if (lists.contains(list)) { // a list that no owner has ordered is a flaw, and no excuse
                entry.lists.add(list);
            }
            entry.lists.add(newestList());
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

    /** Seals of which the steward has been told again after a restore are not new, and vouch for nothing. */
    private void noteSealed(int steward) {
        Ledger firm = arena.history(steward).firm();
        if (arena.ledger(steward).office().unheardPeers().isEmpty()) {
            entries.values().stream()
                    .filter(entry -> firm.counts(entry.id))
                    .forEach(entry -> entry.sealed.put(steward, new FirmPayment(entry.id, firm.paidMicros(entry.id))));
        }
    }

    private void readSplits(int steward) {
        History history = arena.history(steward);
        Slots slots = history.slots();
        if (splitSinceSeconds.entrySet().stream()
                .anyMatch(split -> !slots.unsealed().contains(split.getKey())
                        && arena.seconds() - split.getValue() >= SPLIT_SECONDS)) {
            sealedSplits.add(new SealedSplit(
                    arena.seconds(),
                    IntStream.range(0, arena.nodes())
                            .filter(node -> arena.links.areInTouch(steward, node))
                            .boxed()
                            .toList()));
        }
        splitSinceSeconds.keySet().removeIf(slot -> slots.decided(slot) != null);
        for (Slot slot : slots.unsealed()) {
            if (slots.decided(slot) == null
                    && history.members().witnesses().stream().allMatch(witness -> slots.hasTestified(witness, slot))) {
                splitSinceSeconds.putIfAbsent(slot, arena.seconds());
            }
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

    /** The first list, and those that owners have brought about. */
    List<Offices> lists() {
        return lists;
    }

    Offices newestList() {
        return lists.get(lists.size() - 1);
    }

    Stream<Restore> restores(int node) {
        return restores.stream().filter(restore -> restore.node() == node);
    }

    List<SealedSplit> sealedSplits() {
        return sealedSplits;
    }

    /** Whether a node had a closing of a lock by a time of its clock. */
    boolean hadClosing(int node, Hash lock, long clockSeconds) {
        return closingSeconds.getOrDefault(new Arrival(node, lock), Long.MAX_VALUE) <= clockSeconds;
    }
}
