package io.omerta.sim.network.session.history;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.network.session.check.UnpaidTime;
import io.omerta.sim.network.world.Dossier;
import io.omerta.sim.network.world.Ruling;
import io.omerta.sim.stats.Tally;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The properties of protocol v3's ledger. It has no clock: a workload tells it what has changed, and when to judge. */
public final class HistoryAudit {
    public static final String CONVERGENCE = "books-converge";

    /** Of the ledgers with different statements, so many are added up afresh in one judgement. */
    private static final int RECOMPUTED_MAX = 8;

    /** The nodes whose ledgers are audited, by number. */
    public interface Nodes {
        int count();

        String name(int node);

        PeerId peer(int node);

        /** The node that owns an identity, or -1. */
        int node(PeerId peer);

        /** Whether a node follows the protocol. One that was restored does. */
        boolean isHonest(int node);

        default boolean isListed(int node) {
            return true;
        }

        /** Empty for a faulty node, and for one that has never started. */
        Optional<LedgerNode> ledger(int node);

        /** What a provider trusts a consumer for, apart from what that has paid it. */
        long limitMicros(int provider, PeerId consumer);

        default RuleSet rules() {
            return RuleSet.STANDARD;
        }

        /** What a provider may lose besides in each {@link ProtocolRule#RISK_RELEASE}, to all consumers together. */
        default long allowanceMicros(int provider) {
            return 0;
        }
    }

    public record Property(String id, String statement, Findings findings) {}

    private final Nodes nodes;
    private final Findings convergence = new Findings();
    private final Findings sums = new Findings();
    private final Findings conservation = new Findings();
    private final Findings firmness = new Findings();
    private final Findings losses = new Findings();

    /** For each statement but testimony, which need not reach everybody: when a node last took it. */
    private final Map<Hash, Long> takenNanos = new LinkedHashMap<>();

    private final Dossier dossier;
    private @Nullable Ruling ruling;
    private final FirmPayments[] incomes;
    private final Earnings earnings = new Earnings();
    private final Tally secondsToFirm = new Tally();

    /** By node: when it has lost its disk. */
    private final Map<Integer, TreeSet<Long>> restoredNanos = new TreeMap<>();

    /** By node: the statements on the disks that it has lost. */
    private final Map<Integer, Set<Hash>> lostWithDisk = new TreeMap<>();

    private long lastTakenNanos;
    private long unpaidMicros;
    private final Map<Integer, Long> notGuaranteedMicros = new TreeMap<>();

    public HistoryAudit(Nodes nodes, Dossier dossier) {
        this.nodes = nodes;
        this.dossier = dossier;
        this.incomes = new FirmPayments[nodes.count()];
        Arrays.setAll(incomes, node -> new FirmPayments());
    }

    // ---- What happens

    /** An honest node has taken a statement. */
    public void received(int node, Statement statement, long nowNanos) {
        lastTakenNanos = nowNanos;
        if (statement.kind() != Kind.TESTIMONY) {
            takenNanos.put(statement.id(), nowNanos);
        }
        if (statement.kind() == Kind.LOCK || statement.kind() == Kind.PAYMENT) {
            Fact fact = history(node).fact(statement.id());
            PeerId self = nodes.peer(node);
            if ((fact instanceof Fact.Lock lock && lock.payee().equals(self))
                    || (fact instanceof Fact.Payment payment && payment.payee().equals(self))) {
                incomes[node].add((Fact.Entry) fact, nowNanos);
            }
        } else if (history(node).fact(statement.id()) instanceof Fact.Outcome outcome
                && outcome.lock().payee().equals(nodes.peer(node))) {
            earnings.signedFor(outcome.lock().id(), outcome.totalMicros());
        }
    }

    /** To be called after an input in which an honest node has taken statements. */
    public void changed(int node, long nowNanos) {
        incomes[node].follow(history(node), nowNanos, secondsToFirm);
    }

    /**
     * A node loses its disk, and with it its receipts, its limits and what it has testified. What it has earned is still owed to it.
     * To be called before it starts again.
     */
    public void restored(int node, long nowNanos) {
        restoredNanos.computeIfAbsent(node, unused -> new TreeSet<>()).add(nowNanos);
        if (nodes.ledger(node).isPresent()) {
            Set<Hash> lost = lostWithDisk.computeIfAbsent(node, unused -> new LinkedHashSet<>());
            takenNanos.keySet().stream().filter(id -> holds(node, id)).forEach(lost::add);
        }
    }

    /** An honest provider has ended a rental. */
    public void served(int provider, Hash lock, PeerId consumer, long earnedMicros, long servedMicros, long nowNanos) {
        earnings.add(new Earnings.Sale(provider, lock, consumer, earnedMicros, servedMicros, nowNanos));
    }

    // ---- Judging

    /**
     * Judges honest nodes that are connected through listed ones.
     *
     * @param dueNanos what any node took before this time must have reached them all; negative if nothing must
     * @return whether they have the same statements, apart from younger ones
     */
    public boolean judge(BitSet together, long dueNanos, long nowNanos) {
        boolean isQuiet = lastTakenNanos <= dueNanos;
        List<Integer> different = new ArrayList<>();
        for (List<Integer> same : byStatements(together).values()) {
            different.add(same.stream().filter(nodes::isListed).findFirst().orElse(same.get(0)));
            same.stream().skip(1).forEach(node -> compare(same.get(0), node, nowNanos));
        }
        List<Integer> listed = different.stream().filter(nodes::isListed).toList();
        if (different.size() > 1 && dueNanos >= 0) {
            takenNanos.forEach((id, nanos) -> {
                if (nanos <= dueNanos && listed.stream().anyMatch(node -> holds(node, id))) {
                    different.forEach(node -> convergence.expect(
                            holds(node, id), nowNanos, () -> nodes.name(node) + " lacks statement " + id));
                }
            });
        }
        if (isQuiet) {
            listed.stream().skip(1).forEach(node -> compare(listed.get(0), node, nowNanos));
        }
        // A witness may pause for as long as statements take to spread.
        if (lastTakenNanos < dueNanos - VirtualTime.MINUTE && !listed.isEmpty()) {
            Dossier.owed(
                            history(listed.getFirst()),
                            together.stream()
                                    .filter(node -> !dossier.hasCheatedAsWitness(node))
                                    .mapToObj(nodes::peer),
                            peer -> ledger(nodes.node(peer)))
                    .ifPresent(owed -> firmness.expect(false, nowNanos, () -> owed));
        }
        different.stream()
                .limit(RECOMPUTED_MAX)
                .forEach(node -> recompute(node, isQuiet ? together : new BitSet(), nowNanos));
        return different.size() == 1 || dueNanos >= 0;
    }

    /** Whether a listed one of these nodes holds a statement that another lacks, although no node has taken it since a time. */
    boolean lags(BitSet together, long dueNanos) {
        return byStatements(together).size() > 1
                && takenNanos.entrySet().stream()
                        .filter(taken -> taken.getValue() <= dueNanos)
                        .map(Map.Entry::getKey)
                        .anyMatch(id -> together.stream().anyMatch(node -> nodes.isListed(node) && holds(node, id))
                                && together.stream().anyMatch(node -> !holds(node, id)));
    }

    /** Most nodes hold the very same statements, and only one of them needs to compute its digest. */
    private Map<Hash, List<Integer>> byStatements(BitSet among) {
        Map<Object, Hash> digests = new LinkedHashMap<>();
        Function<Archive, Hash> digest =
                archive -> digests.computeIfAbsent(archive.likeness(), first -> archive.digest());
        return among.stream()
                .boxed()
                .collect(Collectors.groupingBy(
                        node -> digest.apply(ledger(node).archive()), LinkedHashMap::new, Collectors.toList()));
    }

    private boolean holds(int node, Hash id) {
        return ledger(node).archive().holds(id);
    }

    private void compare(int one, int other, long nowNanos) {
        for (Function<History, Ledger> which : List.<Function<History, Ledger>>of(History::ledger, History::firm)) {
            Ledger first = which.apply(history(one));
            Ledger second = which.apply(history(other));
            List<PeerId> differing = differing(List.of(first, second));
            convergence.expect(
                    differing.isEmpty(),
                    nowNanos,
                    () -> nodes.name(one) + " gives " + name(differing.get(0)) + " "
                            + credits(first.balanceMicros(differing.get(0))) + ", and " + nodes.name(other) + " "
                            + credits(second.balanceMicros(differing.get(0))));
        }
    }

    /** The accounts whose balance is not the same in all ledgers. */
    public static List<PeerId> differing(List<Ledger> ledgers) {
        Map<PeerId, Boolean> differing = new TreeMap<>();
        for (Ledger ledger : ledgers.subList(Math.min(1, ledgers.size()), ledgers.size())) {
            if (!ledger.hasAccountsOf(ledgers.get(0))) {
                addDifferences(ledger, ledgers.get(0), differing);
                addDifferences(ledgers.get(0), ledger, differing);
            }
        }
        return List.copyOf(differing.keySet());
    }

    private static void addDifferences(Ledger one, Ledger other, Map<PeerId, Boolean> differing) {
        one.accounts().forEach((id, account) -> {
            if (account.balanceMicros() != other.balanceMicros(id)) {
                differing.put(id, true);
            }
        });
    }

    /** @param mended the nodes that have had time to repeat and top up */
    private void recompute(int node, BitSet mended, long nowNanos) {
        History history = history(node);
        try {
            Audit.of(history.ledger(), history.terms());
            Audit.of(history.firm(), history.terms());
            conservation.held(1);
        } catch (IllegalStateException broken) {
            conservation.expect(false, nowNanos, () -> "at " + nodes.name(node) + ", " + broken.getMessage());
        }
        PlainSums.of(history)
                .balancesMicros(account -> isHonest(account) && mended.get(nodes.node(account)))
                .forEach((account, micros) -> {
                    long held = history.ledger().balanceMicros(account);
                    sums.expect(
                            held == micros,
                            nowNanos,
                            () -> "the ledger of " + nodes.name(node) + " gives " + name(account) + " " + credits(held)
                                    + " instead of " + credits(micros));
                });
    }

    /** Judges firm payments and the providers' losses, once. Each node is judged by the appointments that it follows. */
    public void end(long nowNanos) {
        BitSet honest = new BitSet();
        IntStream.range(0, nodes.count())
                .filter(node -> nodes.ledger(node).isPresent())
                .forEach(honest::set);
        if (honest.isEmpty()) {
            return;
        }
        Followings followings = new Followings(honest, this::history);
        Map<Integer, Ruling> rulings = new TreeMap<>();
        List<String> violations = new ArrayList<>();
        for (BitSet group : followings.groups()) {
            Ruling found = dossier.judge(history(group.nextSetBit(0)), honest, group);
            group.stream().forEach(node -> rulings.put(node, found));
            violations.addAll(found.violations().stream()
                    .filter(violation -> !violations.contains(violation))
                    .toList());
        }
        ruling = rulings.get(followings.main().nextSetBit(0));
        Map<Integer, List<Earnings.Sale>> sales = earnings.all().stream()
                .collect(Collectors.groupingBy(Earnings.Sale::provider, TreeMap::new, Collectors.toList()));
        for (int node = 0; node < nodes.count(); node++) {
            if (nodes.ledger(node).isPresent()) {
                Set<Hash> lost = lostWithDisk.getOrDefault(node, Collections.emptySortedSet());
                Set<Hash> unjudged = hasRecovered(node, lost) ? Collections.emptySortedSet() : lost;
                Map<Hash, Long> excused =
                        judgeFirmPayments(node, unjudged, requireNonNull(rulings.get(node)), nowNanos);
                List<Earnings.Sale> earlier = new ArrayList<>();
                for (List<Earnings.Sale> ofOneDisk : byDisk(node, sales.getOrDefault(node, List.of()), unjudged)) {
                    judgeLosses(node, ofOneDisk, earlier, lost, excused, nowNanos);
                    earlier.addAll(ofOneDisk);
                }
                long micros =
                        excused.values().stream().mapToLong(Long::longValue).sum();
                if (micros > 0) {
                    notGuaranteedMicros.put(node, micros);
                }
            }
        }
        violations.forEach(violation -> firmness.expect(false, nowNanos, () -> violation));
    }

    /** Whether a node has regained all of its lost statements that an honest node holds. Until then its ledger proves no loss. */
    private boolean hasRecovered(int node, Set<Hash> lost) {
        return lost.stream()
                .allMatch(id -> holds(node, id)
                        || IntStream.range(0, nodes.count())
                                .noneMatch(other -> nodes.ledger(other).isPresent() && holds(other, id)));
    }

    /** A provider's limits begin anew with each disk. */
    private Collection<List<Earnings.Sale>> byDisk(int provider, List<Earnings.Sale> sales, Set<Hash> unjudged) {
        TreeSet<Long> restores = restoredNanos.getOrDefault(provider, new TreeSet<>());
        return sales.stream()
                .filter(sale -> !unjudged.contains(sale.lock()))
                .collect(Collectors.groupingBy(
                        sale -> restores.headSet(sale.endedNanos()).size(), TreeMap::new, Collectors.toList()))
                .values();
    }

    /** Returns what is lost outside the assumptions, by payment. */
    private Map<Hash, Long> judgeFirmPayments(int payee, Set<Hash> unjudged, Ruling found, long nowNanos) {
        Map<Hash, Long> excused = new LinkedHashMap<>();
        incomes[payee].forEachFirm((entry, firm) -> {
            if (unjudged.contains(entry.id())) {
                return;
            }
            long lostMicros = firm.lostMicros(history(payee).ledger());
            if (lostMicros > 0 && found.explain(firm).isPresent()) {
                excused.put(entry.id(), lostMicros);
            } else {
                firmness.expect(
                        lostMicros == 0,
                        nowNanos,
                        () -> nodes.name(payee) + " has lost a firm payment of " + name(entry.account()) + ", "
                                + credits(lostMicros));
            }
        });
        return excused;
    }

    private void judgeLosses(
            int provider,
            List<Earnings.Sale> sales,
            List<Earnings.Sale> earlier,
            Set<Hash> lostLocks,
            Map<Hash, Long> excused,
            long nowNanos) {
        ProviderLosses lost = ProviderLosses.of(
                nodes.rules(),
                sales,
                earlier,
                history(provider),
                incomes[provider]::wasFirm,
                lostLocks::contains,
                consumer -> nodes.limitMicros(provider, consumer));
        unpaidMicros += lost.unpaid();
        lost.excused().forEach((lock, micros) -> excused.merge(lock, micros, Math::max));
        long allowance = nodes.allowanceMicros(provider);
        losses.expect(
                lost.beyondTrust() <= allowance,
                nowNanos,
                () -> nodes.name(provider) + " has lost " + credits(lost.atItsRisk()) + ", which is "
                        + credits(lost.beyondTrust() - allowance) + " more than its trust limits and allowance");
        losses.expect(
                lost.unclaimed() == 0,
                nowNanos,
                () -> nodes.name(provider) + " has not claimed " + credits(lost.unclaimed()) + " of its receipts");
    }

    // ---- Results

    public List<Property> properties() {
        return List.of(
                new Property(
                        CONVERGENCE,
                        "honest nodes that have been connected for ten minutes have equal ledgers",
                        convergence),
                new Property(
                        "plain-sums",
                        "every balance that no double spend touches is the plain sum of what was signed",
                        sums),
                new Property(
                        "money-conserved",
                        "no balance is negative, and balances, open locks and fees add up to the grants",
                        conservation),
                new Property(
                        "firm-payments-stay",
                        "no firm payment is lost while the steward and two thirds of the witnesses are honest",
                        firmness),
                new Property(
                        "bounded-losses",
                        "no honest provider loses more than its trust limits, plus its allowance",
                        losses));
    }

    /** @param areOthers whether these are not the nodes of the last call */
    public Earnings.Totals earnings(List<History> histories, boolean areOthers) {
        if (areOthers) {
            earnings.reopen();
        }
        return earnings.totals(histories, this::isHonest);
    }

    /** Null before the {@link #end}. */
    @Nullable
    Ruling ruling() {
        return ruling;
    }

    /** From the arrival of a payment or lock at its payee until it was firm there. */
    public Tally secondsToFirm() {
        return secondsToFirm;
    }

    /** What providers' own ledgers do not pay of their earnings; known after {@link #end}. */
    public long unpaidMicros() {
        return unpaidMicros;
    }

    /** What was lost outside the assumptions of the properties; known after {@link #end}. */
    public long notGuaranteedMicros() {
        return notGuaranteedMicros.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The same by the node that lost it, the greatest first. */
    Stream<String> notGuaranteed() {
        return notGuaranteedMicros.entrySet().stream()
                .sorted(Map.Entry.<Integer, Long>comparingByValue().reversed())
                .map(loss -> nodes.name(loss.getKey()) + " lost " + UnpaidTime.credits(loss.getValue())
                        + " of earnings outside the assumptions of the guarantees");
    }

    /** The parts of {@link Earnings.Totals#unpaidByAttackers}. */
    UnpaidTime unpaidTime(List<History> histories) {
        UnpaidTime unpaid = new UnpaidTime();
        earnings.all().stream()
                .filter(sale -> !isHonest(sale.consumer()))
                .forEach(sale -> unpaid.add(
                        nodes.name(sale.provider()), nameOf(sale.consumer()), Earnings.unpaidMicros(sale, histories)));
        return unpaid;
    }

    String nameOf(PeerId peer) {
        int node = nodes.node(peer);
        return node < 0 ? "an outsider" : nodes.name(node);
    }

    private boolean isHonest(PeerId peer) {
        int node = nodes.node(peer);
        return node >= 0 && nodes.isHonest(node);
    }

    private LedgerNode ledger(int node) {
        return nodes.ledger(node).orElseThrow();
    }

    private History history(int node) {
        return ledger(node).history();
    }

    private String name(PeerId peer) {
        int node = nodes.node(peer);
        return node < 0 ? peer.toString() : nodes.name(node);
    }

    private static String credits(long micros) {
        return String.format(Locale.ROOT, "%.6f cr", micros / 1e6);
    }
}
