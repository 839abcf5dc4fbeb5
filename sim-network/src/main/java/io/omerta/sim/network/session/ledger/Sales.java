package io.omerta.sim.network.session.ledger;

import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.session.check.SessionStep;
import io.omerta.sim.network.session.check.UnpaidTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sessions of honest providers: what each has earned, and which ledgers confirm it. */
final class Sales {
    /** After a lock's deadline nothing changes for long, and a day later ledgers forget it. */
    private static final long FINAL_SECONDS = 20L * MoneyTerms.HOUR;

    /** Acceptance is reported only for older sales, so until then one ledger that confirms nothing is the whole answer. */
    private static final long YOUNG_NANOS = TimeUnit.HOURS.toNanos(12);

    /** For so much longer an unconfirmed sale is looked for in balances, which a node that has just returned gets from its jury. */
    private static final long LATE_SECONDS = 7L * MoneyTerms.DAY;

    static final class Sale {
        final int provider;
        final MoneyLock lock;
        final long beganNanos;
        long earnedMicros;
        long servedMicros;
        long earnedNanos;
        long lastStepNanos;

        /** In every running honest ledger. */
        long confirmedMicros;

        /** Nodes that confirm all that was earned. */
        private final BitSet confirming = new BitSet();

        /** Those of them that have no lock to show for it, but the true balance of the provider. */
        private final BitSet byBalance = new BitSet();

        /** Whether ledgers may have forgotten the lock. */
        boolean isExpired;

        /** Honest nodes beside the provider, and the sum of what they confirm. */
        int others;

        long acceptedMicros;

        private Sale(int provider, MoneyLock lock, long beganNanos) {
            this.provider = provider;
            this.lock = lock;
            this.beganNanos = beganNanos;
            this.earnedNanos = beganNanos;
        }
    }

    /** Totals are kept by both parties, because either may lose its disk later and stop counting as honest. */
    record Pair(int provider, PeerId consumer) {}

    /**
     * Sums over sales, in micro-credits.
     *
     * @param acceptable what {@code accepted} would be if every other ledger confirmed all earnings
     */
    record Totals(long count, long earned, long confirmed, long unpaid, double accepted, double acceptable) {
        static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0);

        static Totals of(Sale sale) {
            return new Totals(
                    1,
                    sale.earnedMicros,
                    sale.confirmedMicros,
                    Math.max(0, sale.servedMicros - sale.confirmedMicros),
                    (double) sale.acceptedMicros,
                    (double) sale.earnedMicros * sale.others);
        }

        Totals plus(Totals other) {
            return new Totals(
                    count + other.count,
                    earned + other.earned,
                    confirmed + other.confirmed,
                    unpaid + other.unpaid,
                    accepted + other.accepted,
                    acceptable + other.acceptable);
        }

        double earnedCredits() {
            return earned / 1e6;
        }

        double confirmedCredits() {
            return confirmed / 1e6;
        }
    }

    private final AuditedNodes nodes;
    private final StatementReader reader;
    private final Map<Hash, Sale> all = new LinkedHashMap<>();
    private final Set<Sale> open = new LinkedHashSet<>();
    private final Set<Hash> retired = new LinkedHashSet<>();
    private final Map<Pair, Totals> folded = new LinkedHashMap<>();

    private final TrueLedger truth;

    /** The true balances during one update, once they are needed. */
    private long @Nullable [] trueMicros;

    Sales(AuditedNodes nodes, StatementReader reader, TrueLedger truth) {
        this.truth = truth;
        this.nodes = nodes;
        this.reader = reader;
    }

    /** A step of an honest provider in transaction 01. */
    void stepped(SessionStep step) {
        MachineView machine = step.machine();
        if (machine.variable("lock") instanceof Struct lock
                && machine.variable("total") instanceof Value.Int total
                && machine.variable("count") instanceof Value.Int millis) {
            Sale sale = all.computeIfAbsent(
                    step.key().session(), session -> new Sale(step.node(), reader.lock(lock), step.timeNanos()));
            if (total.value() > sale.earnedMicros) {
                sale.earnedMicros = total.value();
                sale.earnedNanos = step.timeNanos();
                sale.confirming.clear();
                sale.byBalance.clear();
            }
            sale.servedMicros = machine.variable("owed") instanceof Value.Int owed
                    ? owed.value()
                    : Price.ofSeconds(millis.value() / 1_000, sale.lock.rateMicros(), sale.lock.amountMicros());
            sale.lastStepNanos = step.timeNanos();
            open.add(sale);
        }
    }

    /** Reads the ledgers. */
    void update(BitSet online, long nowNanos) {
        trueMicros = null;
        long now = nodes.clockSeconds(nowNanos);
        open.forEach(sale -> sale.isExpired = now > sale.lock.deadlineSeconds() + FINAL_SECONDS);
        open.removeIf(sale -> sale.isExpired
                && (sale.confirmedMicros == sale.earnedMicros
                        || !nodes.isHonest(sale.lock.account())
                        || now > sale.lock.deadlineSeconds() + LATE_SECONDS));
        int[] members = IntStream.range(0, nodes.count())
                .filter(node -> nodes.isHonest(node) && nodes.money(node).isPresent())
                .toArray();
        OptionalInt running = Arrays.stream(members).filter(online::get).findFirst();
        for (Sale sale : open) {
            if (running.isPresent() && isYoungAndUnconfirmed(sale, running.getAsInt(), nowNanos)) {
                sale.confirmedMicros = 0;
                continue;
            }
            long least = online.isEmpty() ? sale.confirmedMicros : sale.earnedMicros;
            sale.others = 0;
            long accepted = 0;
            for (int node : members) {
                long paid = sale.confirming.get(node)
                        ? sale.earnedMicros
                        : Math.min(sale.earnedMicros, paidMicros(node, sale));
                if (paid < sale.earnedMicros && online.get(node) && isInBalance(node, sale, online, nowNanos)) {
                    sale.byBalance.set(node);
                    paid = sale.earnedMicros;
                }
                sale.confirming.set(node, paid == sale.earnedMicros);
                least = online.get(node) ? Math.min(least, paid) : least;
                if (node != sale.provider) {
                    sale.others++;
                    accepted += paid;
                }
            }
            sale.confirmedMicros = Math.max(least, sale.isExpired ? sale.confirmedMicros : 0);
            sale.acceptedMicros = Math.max(accepted, sale.isExpired ? sale.acceptedMicros : 0);
        }
    }

    /** A ledger confirms a payment that its balances include, even if a jury supplied them. */
    private boolean isInBalance(int node, Sale sale, BitSet online, long nowNanos) {
        if (nowNanos - sale.earnedNanos < YOUNG_NANOS
                || truth.claimedMicros(sale.lock.id(), nowNanos, online) < sale.earnedMicros) {
            return false;
        }
        if (trueMicros == null) {
            trueMicros = truth.freeMicros(online, nowNanos);
        }
        return nodes.ledger(node).counted().freeMicros(nodes.peer(sale.provider)) == trueMicros[sale.provider];
    }

    private boolean isYoungAndUnconfirmed(Sale sale, int node, long nowNanos) {
        return nowNanos - sale.beganNanos < YOUNG_NANOS && !sale.confirming.get(node) && paidMicros(node, sale) == 0;
    }

    /** What one ledger confirms now. */
    long paidMicros(int node, Sale sale) {
        if (sale.byBalance.get(node) || (sale.isExpired && sale.confirming.get(node))) {
            return sale.earnedMicros;
        }
        Settled own = nodes.ledger(node).counted();
        return own.counts(sale.lock.id()) ? own.paidMicros(sale.lock.id()) : 0;
    }

    /** Those for which ledgers are still read. */
    Collection<Sale> open() {
        return open;
    }

    /** Without folded ones, and those of providers that have lost their disks since. */
    Stream<Sale> all() {
        return all.values().stream().filter(sale -> nodes.isHonest(sale.provider));
    }

    /** Its provider will take no more steps in a session. */
    void retire(Hash session) {
        if (all.containsKey(session)) {
            retired.add(session);
        }
    }

    /** Offers each retired sale once, when ledgers are no longer read for it. Returns those that were folded into totals. */
    List<Sale> foldIf(Predicate<Sale> isDone) {
        List<Sale> done = new ArrayList<>();
        for (Iterator<Hash> sessions = retired.iterator(); sessions.hasNext(); ) {
            Hash session = sessions.next();
            Sale sale = Objects.requireNonNull(all.get(session));
            if (!open.contains(sale)) {
                sessions.remove();
                if (isDone.test(sale)) {
                    all.remove(session);
                    folded.merge(new Pair(sale.provider, sale.lock.account()), Totals.of(sale), Totals::plus);
                    done.add(sale);
                }
            }
        }
        return done;
    }

    /** The parties of folded sales whose providers are still honest. */
    Stream<Pair> foldedPairs() {
        return folded.keySet().stream().filter(pair -> nodes.isHonest(pair.provider));
    }

    long foldedCount() {
        return totals(consumer -> true, sale -> false).count;
    }

    Totals toHonestConsumers() {
        return totals(nodes::isHonest, sale -> true);
    }

    /** @param nanos at most a day ago, so that it covers all folded sales */
    Totals earnedBy(long nanos) {
        return totals(consumer -> true, sale -> sale.earnedNanos <= nanos);
    }

    /** In credits: VM time that faulty consumers have used, beyond what every running ledger confirms as paid. */
    double unpaidByAttackers() {
        return totals(consumer -> !nodes.isHonest(consumer), sale -> true).unpaid / 1e6;
    }

    /** The same by provider and consumer. */
    UnpaidTime unpaidTime() {
        UnpaidTime unpaid = new UnpaidTime();
        BiConsumer<Pair, Totals> add = (pair, totals) -> {
            if (!nodes.isHonest(pair.consumer)) {
                int consumer = nodes.node(pair.consumer);
                unpaid.add(
                        nodes.name(pair.provider), consumer < 0 ? "an attacker" : nodes.name(consumer), totals.unpaid);
            }
        };
        foldedPairs().forEach(pair -> add.accept(pair, folded.getOrDefault(pair, Totals.NONE)));
        all().forEach(sale -> add.accept(new Pair(sale.provider, sale.lock.account()), Totals.of(sale)));
        return unpaid;
    }

    private Totals totals(Predicate<PeerId> consumers, Predicate<Sale> unfolded) {
        return Stream.concat(
                        foldedPairs()
                                .filter(pair -> consumers.test(pair.consumer))
                                .map(pair -> folded.getOrDefault(pair, Totals.NONE)),
                        all().filter(sale -> consumers.test(sale.lock.account()))
                                .filter(unfolded)
                                .map(Totals::of))
                .reduce(Totals.NONE, Totals::plus);
    }
}
