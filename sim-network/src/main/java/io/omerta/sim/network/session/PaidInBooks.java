package io.omerta.sim.network.session;

import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.network.session.check.SessionBook;
import io.omerta.sim.network.session.check.SessionCheck;
import io.omerta.sim.network.session.check.SessionStep;
import io.omerta.sim.network.session.check.Variables;
import io.omerta.sim.stats.Observation;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * What honest providers were promised, and what of it honest peers count as theirs in the end. Nobody loses more to others than it
 * believed of them, and its allowance for strangers; and nothing at all to honest consumers or on a lock that counts, if it was there all the time.
 */
final class PaidInBooks implements SessionCheck {
    private static final double MICROS = 1e6;

    /** After the last word on a lock, until it counts: an hour, and what news takes. */
    private static final long COUNTS_AFTER_NANOS = TimeUnit.MINUTES.toNanos(95);

    /** By how much clocks of honest peers differ. */
    private static final long CLOCK_SECONDS = 60;

    /** A peer that has settled nothing for so long is down. */
    private static final long SILENT_SECONDS = 300;

    /**
     * A payment is judged at the first step so long after it, which peers take every hour: within a day, and before books forget its lock.
     */
    private static final long JUDGED_AFTER_NANOS = TimeUnit.HOURS.toNanos(23);

    /** One session as its provider sees it. */
    private static final class Sale {
        private final int provider;
        private final PeerId consumer;
        private final Hash lock;
        private final long beganNanos;
        private long totalMicros;
        private long lastNanos;
        private long paidNanos;

        private Sale(int provider, PeerId consumer, Hash lock, long beganNanos) {
            this.provider = provider;
            this.consumer = consumer;
            this.lock = lock;
            this.beganNanos = beganNanos;
            this.paidNanos = beganNanos;
        }
    }

    private final SessionPopulation population;
    private final WholePeers peers;
    private final IntPredicate honest;
    private final long allowanceMicros;
    private final Map<Hash, Sale> sales = new TreeMap<>();
    private final Findings findings = new Findings();
    private final List<Sale> open = new ArrayList<>();
    private final long[] lost;
    private long lookedNanos;
    private long nowSeconds;
    private double promisedMicros;
    private double acceptedMicros;
    private long compared;
    private long unpaidMicros;

    /**
     * @param honest whether a node has kept to the protocol all along
     * @param allowanceMicros what each may lose to strangers
     */
    PaidInBooks(SessionPopulation population, WholePeers peers, IntPredicate honest, long allowanceMicros) {
        this.population = population;
        this.peers = peers;
        this.honest = honest;
        this.allowanceMicros = allowanceMicros;
        this.lost = new long[population.nodes()];
    }

    @Override
    public String id() {
        return "bounded-losses";
    }

    @Override
    public String statement() {
        return "no honest provider loses more than it believed of those who lie, and its allowance";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public String measured() {
        return compared > 0
                ? findings.toString()
                : findings + "; no payment was judged, which takes 95 min after its session and a peer that was awake";
    }

    @Override
    public void stepped(SessionStep step) {
        if (step.isOf("01@2") && step.key().role().equals("Provider")) {
            MachineView machine = step.machine();
            if (Variables.of(machine, "lock_hash") instanceof Hash lock
                    && Variables.of(machine, "consumer") instanceof PeerId consumer
                    && Variables.of(machine, "total") instanceof Value.Int total) {
                Sale sale = sales.get(step.key().session());
                if (sale == null) {
                    sale = new Sale(step.node(), consumer, lock, step.timeNanos());
                    sales.put(step.key().session(), sale);
                    open.add(sale);
                }
                if (total.value() > sale.totalMicros) {
                    sale.totalMicros = total.value();
                    sale.paidNanos = step.timeNanos();
                }
                sale.lastNanos = step.timeNanos();
            }
        }
        if (step.timeNanos() - lookedNanos >= TimeUnit.MINUTES.toNanos(1)) {
            lookedNanos = step.timeNanos();
            for (Iterator<Sale> all = open.iterator(); all.hasNext(); ) {
                Sale sale = all.next();
                if (lookedNanos >= sale.paidNanos + JUDGED_AFTER_NANOS) {
                    all.remove();
                    judge(sale, lookedNanos);
                    countAcceptance(sale);
                }
            }
        }
    }

    private void judge(Sale sale, long nowNanos) {
        nowSeconds = TimeUnit.MILLISECONDS.toSeconds(SessionPopulation.EPOCH_MILLIS)
                + TimeUnit.NANOSECONDS.toSeconds(nowNanos);
        long paid =
                honest.test(sale.provider) && nowNanos >= sale.lastNanos + COUNTS_AFTER_NANOS ? paidMicros(sale) : -1;
        if (paid < 0) {
            return;
        }
        compared++;
        long missing = Math.max(0, sale.totalMicros - paid);
        unpaidMicros += missing;
        OptionalInt consumer = population.address(sale.consumer);
        boolean isOfLiar = consumer.isEmpty() || !honest.test(consumer.getAsInt());
        lost[sale.provider] += isOfLiar ? missing : 0;
        // A liar can void its lock. Of one that counts it can take nothing back.
        if ((!isOfLiar || countsEverywhere(sale)) && hasMissedNothing(sale.provider, sale)) {
            findings.expect(
                    missing == 0,
                    nowNanos,
                    () -> "node " + sale.provider + " was not paid " + missing + " micro-credits of "
                            + (isOfLiar ? "a lock that counts" : "an honest consumer") + ": " + reason(sale));
        }
    }

    /** Asks the books of all other honest peers, however long they have slept. */
    private void countAcceptance(Sale sale) {
        for (int node = 0; node < population.nodes(); node++) {
            if (node != sale.provider && honest.test(node) && honest.test(sale.provider)) {
                promisedMicros += sale.totalMicros;
                acceptedMicros += peers.money(node)
                        .map(money -> money.books().own())
                        .filter(own -> own.counts(sale.lock))
                        .map(own -> Math.min(sale.totalMicros, own.paidMicros(sale.lock)))
                        .orElse(0L);
            }
        }
    }

    @Override
    public void ended(SessionBook book) {
        open.forEach(sale -> judge(sale, book.horizonNanos()));
        for (int node = 0; node < lost.length; node++) {
            int provider = node;
            findings.expect(
                    lost[node] <= boundMicros(node),
                    book.nowNanos(),
                    () -> "node " + provider + " has lost " + lost[provider]
                            + " micro-credits, and believed others for " + (boundMicros(provider) - allowanceMicros));
        }
    }

    /** The least that another honest peer counts as paid which was there all the time; below 0 if none was. */
    private long paidMicros(Sale sale) {
        long least = -1;
        for (int node = 0; node < population.nodes(); node++) {
            if (node != sale.provider && honest.test(node) && hasMissedNothing(node, sale)) {
                Books books = peers.money(node).map(MoneyNode::books).orElseThrow();
                long paid = books.own().counts(sale.lock) ? books.own().paidMicros(sale.lock) : 0;
                least = least < 0 ? paid : Math.min(least, paid);
            }
        }
        return least;
    }

    private boolean countsEverywhere(Sale sale) {
        return IntStream.range(0, population.nodes())
                .filter(node -> honest.test(node) && hasMissedNothing(node, sale))
                .allMatch(node -> peers.money(node).orElseThrow().books().own().counts(sale.lock));
    }

    /** What another peer's books say that do not count a payment. */
    private String reason(Sale sale) {
        for (int node = 0; node < population.nodes(); node++) {
            if (node != sale.provider && honest.test(node) && hasMissedNothing(node, sale)) {
                Books books = peers.money(node).map(MoneyNode::books).orElseThrow();
                if (!books.own().counts(sale.lock) || books.own().paidMicros(sale.lock) < sale.totalMicros) {
                    return "for node " + node + " "
                            + (!books.isKnown(sale.lock)
                                    ? "there is no such lock"
                                    : !books.isQuiet(sale.lock)
                                            ? "the lock is contested, or was not known for an hour"
                                            : !books.own().counts(sale.lock)
                                                    ? "the lock is not covered, or one before it does not count"
                                                    : "only " + books.own().paidMicros(sale.lock)
                                                            + " were claimed in time");
                }
            }
        }
        return "";
    }

    private boolean hasMissedNothing(int node, Sale sale) {
        Optional<MoneyNode> money = peers.money(node);
        if (money.isEmpty()
                || !money.get().isAwake()
                || money.get().books().nowSeconds() + SILENT_SECONDS < nowSeconds) {
            return false;
        }
        List<long[]> spans = money.get().books().awakeSpans();
        long began = TimeUnit.MILLISECONDS.toSeconds(SessionPopulation.EPOCH_MILLIS)
                + TimeUnit.NANOSECONDS.toSeconds(sale.beganNanos);
        return !spans.isEmpty() && spans.get(spans.size() - 1)[0] <= began + CLOCK_SECONDS;
    }

    /** What a provider believes of all who do not keep to the protocol, and its allowance. */
    private long boundMicros(int provider) {
        // Whoever begins at once serves a minute more before the hour is known to be over.
        long bound = allowanceMicros + allowanceMicros / 60;
        for (int node = 0; node < population.nodes(); node++) {
            bound += honest.test(node) ? 0 : peers.believedMicros(provider, node);
        }
        return bound;
    }

    List<Observation> observations() {
        return List.of(
                new Observation(
                        "books.compared", "sessions whose payment other peers can tell of in the end", "", compared),
                new Observation(
                        "books.unpaid",
                        "of what honest providers were promised there, what some honest peer does not count",
                        "cr",
                        unpaidMicros / MICROS),
                new Observation(
                        "books.accepted",
                        "of what honest providers were promised, what other peers count within a day, sleepers too",
                        "%",
                        100 * acceptedMicros / promisedMicros));
    }
}
