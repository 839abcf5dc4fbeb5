package io.omerta.sim.network.session.ledger;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The balances that follow from the published statements by plain double entry, without the waiting rules of a node's ledger. */
public final class TrueLedger {
    /** Two hours for a statement to become firm, and one for gossip and clocks. */
    static final long SETTLED_NANOS = TimeUnit.HOURS.toNanos(3);

    /** @param holders honest nodes that have received it */
    private record Publication(long atNanos, BitSet holders) {}

    private record Entry(MoneyLock lock, Publication published, Map<Claim, Publication> claims) {}

    /** Two locks of an account that follow the same one, by when honest nodes first had each. */
    record DoubleSpend(PeerId account, long firstNanos, long secondNanos) {}

    private record Place(PeerId account, @Nullable Hash before) {}

    private final Map<Place, Long> firstLockNanos = new LinkedHashMap<>();
    private final Map<Place, DoubleSpend> doubleSpends = new LinkedHashMap<>();
    private final AuditedNodes nodes;
    private final MoneyTerms terms;
    private final StatementReader reader;
    private final Map<Hash, Entry> entries = new LinkedHashMap<>();
    private final Map<PeerId, MoneyLock> lastLocks = new LinkedHashMap<>();
    private final BitSet active = new BitSet();
    private final Map<PeerId, ExpiredLocks> expired = new LinkedHashMap<>();

    /** By node: what folded locks have paid and cost it, stamps aside. */
    private final long[] foldedMicros;

    private final Map<Integer, Long> shortestGraceDays = new LinkedHashMap<>();

    public TrueLedger(AuditedNodes nodes, StatementReader reader) {
        this.nodes = nodes;
        this.terms = nodes.setup(0).terms();
        this.reader = reader;
        this.foldedMicros = new long[nodes.count()];
    }

    /** A statement has entered the ledger of a node. */
    public void received(int node, Struct statement, long nowNanos) {
        if (StatementReader.isLock(statement)) {
            MoneyLock lock = reader.lock((Struct) statement.get(0));
            ExpiredLocks old = expired.get(lock.account());
            if (old != null && lock.startSeconds() <= old.lastStartSeconds && !entries.containsKey(lock.id())) {
                return; // a folded lock, heard again
            }
            entries.computeIfAbsent(lock.id(), id -> enter(lock, nowNanos))
                    .published
                    .holders
                    .set(node);
            return;
        }
        Entry entry = entries.get(StatementReader.lockOf(statement));
        if (entry != null) {
            entry.claims
                    .computeIfAbsent(
                            reader.verifiedClaim(statement, entry.lock),
                            claim -> new Publication(nowNanos, new BitSet()))
                    .holders
                    .set(node);
        }
    }

    private Entry enter(MoneyLock lock, long nowNanos) {
        lastLocks.put(lock.account(), lock);
        Place place = new Place(lock.account(), lock.before());
        Long firstNanos = firstLockNanos.putIfAbsent(place, nowNanos);
        if (firstNanos != null) {
            doubleSpends.putIfAbsent(place, new DoubleSpend(lock.account(), firstNanos, nowNanos));
        }
        parties(lock).forEach(party -> {
            active.set(party);
            shortestGraceDays.merge(party, lock.graceSeconds() / MoneyTerms.DAY, Math::min);
        });
        return new Entry(lock, new Publication(nowNanos, new BitSet()), new LinkedHashMap<>());
    }

    private IntStream parties(MoneyLock lock) {
        return Stream.of(List.of(lock.account(), lock.provider()), lock.witnesses(), lock.meters())
                .flatMap(List::stream)
                .mapToInt(nodes::node)
                .filter(node -> node >= 0);
    }

    /** The nodes that any lock names; not to be changed. */
    BitSet active() {
        return active;
    }

    /** The shortest grace period of the locks that name a node. A consumer may give less than the terms allow. */
    long shortestGraceDays(int node) {
        return shortestGraceDays.getOrDefault(node, 0L);
    }

    /** In the order in which they became known. */
    Collection<DoubleSpend> doubleSpends() {
        return doubleSpends.values();
    }

    /** By how much the balances, open locks and deposits of a ledger exceed the money supply. Only the first are the ledger's own sums. */
    long excessMicros(int node, long nowNanos) {
        Settled own = nodes.ledger(node).counted();
        long soon = nodes.clockSeconds(nowNanos + Connectivity.PERIOD_NANOS);
        long excess = active.stream()
                .mapToObj(nodes::peer)
                .mapToLong(account ->
                        own.freeMicros(account) - terms.grantsMicros().getOrDefault(account, 0L))
                .sum();
        for (Entry entry : entries.values()) {
            MoneyLock lock = entry.lock;
            if (own.counts(lock.id())) {
                boolean isOpen = soon <= lock.deadlineSeconds()
                        && entry.claims.keySet().stream().noneMatch(Claim::isLast);
                long claimed = entry.claims.keySet().stream()
                        .mapToLong(claim -> claim.worthMicros(lock.amountMicros()))
                        .max()
                        .orElse(0);
                excess += (isOpen ? lock.amountMicros() - claimed : 0)
                        + (lock.holdsStamp(soon) ? terms.stampMicros() : 0);
            }
        }
        return Math.max(0, excess);
    }

    /** The newest lock of each account. */
    Collection<MoneyLock> lastLocks() {
        return lastLocks.values();
    }

    /** The highest claim on a lock that was published by a time and has reached one of some nodes. */
    public long claimedMicros(Hash lock, long byNanos, BitSet among) {
        Entry entry = entries.get(lock);
        return entry == null
                ? 0
                : claims(entry, byNanos, among)
                        .mapToLong(claim -> claim.worthMicros(entry.lock.amountMicros()))
                        .max()
                        .orElse(0);
    }

    private static Stream<Claim> claims(Entry entry, long byNanos, BitSet among) {
        return entry.claims.entrySet().stream()
                .filter(claim -> claim.getValue().atNanos <= byNanos
                        && claim.getValue().holders.intersects(among))
                .map(Map.Entry::getKey);
    }

    /** The free money of each node, by the statements that any of some nodes has. A node that has left may hold more. */
    public long[] freeMicros(BitSet among, long nowNanos) {
        return freeMicros(among, nowNanos, nowNanos);
    }

    /** The same if deposits and the remainders of unclosed locks are freed only up to an earlier time. */
    public long[] freeMicros(BitSet among, long nowNanos, long freedNanos) {
        long now = nodes.clockSeconds(freedNanos);
        long[] free = new long[nodes.count()];
        Arrays.setAll(free, node -> terms.grantsMicros().getOrDefault(nodes.peer(node), 0L));
        if (!among.isEmpty()) {
            Arrays.setAll(free, node -> free[node] + foldedMicros[node]);
            expired.forEach((account, old) -> add(free, account, -old.heldStamps(now) * terms.stampMicros()));
        }
        for (Entry entry : entries.values()) {
            MoneyLock lock = entry.lock;
            if (entry.published.holders.intersects(among)) {
                long paid = claimedMicros(lock.id(), nowNanos, among);
                boolean isOver = now > lock.deadlineSeconds()
                        || claims(entry, nowNanos, among).anyMatch(Claim::isLast);
                pay(free, lock, paid);
                add(
                        free,
                        lock.account(),
                        (isOver ? 0 : paid - lock.amountMicros()) - (lock.holdsStamp(now) ? terms.stampMicros() : 0));
            }
        }
        return free;
    }

    private void pay(long[] balances, MoneyLock lock, long paidMicros) {
        long fees = lock.feesMicros(terms);
        add(balances, lock.account(), -paidMicros - fees);
        add(balances, lock.provider(), paidMicros);
        lock.witnesses().forEach(witness -> add(balances, witness, terms.feeMicros()));
        long ofMeters = fees - terms.feeMicros() * lock.witnesses().size();
        lock.meters()
                .forEach(meter -> add(balances, meter, ofMeters / lock.meters().size()));
    }

    /**
     * Replaces the expired lock of a completed session by totals. Refuses unless every honest node has received it and its highest
     * claim: otherwise the balances depend on who is online.
     */
    boolean fold(Hash id, long nowNanos) {
        Entry entry = entries.get(id);
        if (entry == null) {
            return false;
        }
        MoneyLock lock = entry.lock;
        BitSet lacking = new BitSet();
        IntStream.range(0, nodes.count()).filter(nodes::isHonest).forEach(lacking::set);
        if (!lacking.stream().allMatch(entry.published.holders::get)) {
            return false;
        }
        long paid = claimedMicros(id, nowNanos, lacking);
        entry.claims.forEach((claim, published) -> {
            if (claim.worthMicros(lock.amountMicros()) == paid) {
                lacking.andNot(published.holders);
            }
        });
        if (!lacking.isEmpty()) {
            return false;
        }
        entries.remove(id);
        firstLockNanos.remove(new Place(lock.account(), lock.before()));
        pay(foldedMicros, lock, paid);
        BitSet named = new BitSet();
        parties(lock).forEach(named::set);
        expired.computeIfAbsent(lock.account(), account -> new ExpiredLocks())
                .add(lock, nodes.node(lock.provider()), named, costMicros(lock), nodes.clockSeconds(nowNanos));
        return true;
    }

    private long costMicros(MoneyLock lock) {
        return lock.amountMicros() + lock.feesMicros(terms) + terms.stampMicros();
    }

    private void add(long[] balances, PeerId account, long micros) {
        int node = nodes.node(account);
        if (node >= 0) {
            balances[node] += micros;
        }
    }

    /** The nodes whose balances have changed so recently that ledgers may lag. */
    BitSet unsettled(BitSet among, long nowNanos) {
        long sinceNanos = nowNanos - SETTLED_NANOS;
        long since = nodes.clockSeconds(sinceNanos);
        long soon = nodes.clockSeconds(nowNanos + Connectivity.PERIOD_NANOS);
        BitSet unsettled = new BitSet();
        expired.values().forEach(old -> old.markFreed(since, soon, unsettled));
        for (Entry entry : entries.values()) {
            MoneyLock lock = entry.lock;
            if (entry.published.atNanos > sinceNanos
                    || entry.claims.values().stream().anyMatch(claim -> claim.atNanos > sinceNanos)
                    || (since < lock.deadlineSeconds()
                            && lock.deadlineSeconds() <= soon
                            && claims(entry, nowNanos, among).noneMatch(Claim::isLast))
                    || lock.holdsStamp(since) != lock.holdsStamp(soon)) {
                parties(lock).forEach(unsettled::set);
            }
        }
        return unsettled;
    }

    /**
     * The nodes without one true balance: faulty ones, their partners, and those whom a partner may have paid with disputed money
     * because its grant does not cover its locks.
     */
    BitSet disputed() {
        BitSet disputed = new BitSet();
        IntStream.range(0, nodes.count()).filter(node -> !nodes.isHonest(node)).forEach(disputed::set);
        if (disputed.isEmpty()) {
            return disputed;
        }
        long[] locked = new long[nodes.count()];
        entries.values().forEach(entry -> add(locked, entry.lock.account(), costMicros(entry.lock)));
        expired.forEach((account, old) -> add(locked, account, old.lockedMicros));
        Predicate<PeerId> paysDisputed = account -> !nodes.isHonest(account)
                || (disputed.get(nodes.node(account))
                        && locked[nodes.node(account)] > terms.grantsMicros().getOrDefault(account, 0L));
        int before;
        do {
            before = disputed.cardinality();
            expired.forEach((account, old) -> {
                if (paysDisputed.test(account)) {
                    disputed.or(old.parties);
                } else if (!old.providers.stream().allMatch(nodes::isHonest)) {
                    disputed.set(nodes.node(account));
                }
            });
            for (Entry entry : entries.values()) {
                MoneyLock lock = entry.lock;
                if (paysDisputed.test(lock.account())) {
                    parties(lock).forEach(disputed::set);
                } else if (!nodes.isHonest(lock.provider())) {
                    disputed.set(nodes.node(lock.account()));
                }
            }
        } while (disputed.cardinality() > before);
        return disputed;
    }
}
