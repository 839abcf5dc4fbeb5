package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.PlanResult.Loss;
import io.omerta.sim.network.plan.PlanResult.MoveOutcome;
import io.omerta.sim.network.plan.PlanResult.Status;
import io.omerta.sim.network.plan.Units;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares what was really served with what the honest ledgers confirm. No node's opinion of its own loss enters. */
final class LossAudit {
    private final Arena arena;
    private final Shifts shifts;
    private final List<Loss> notGuaranteed = new ArrayList<>();
    private final SortedSet<String> features = new TreeSet<>();

    LossAudit(Arena arena, Shifts shifts) {
        this.shifts = shifts;
        this.arena = arena;
    }

    /** The states that the outcomes so far have met. */
    SortedSet<String> features() {
        return new TreeSet<>(features);
    }

    private IntStream nodes() {
        return IntStream.range(0, arena.nodes());
    }

    private Books ledger(int node) {
        return arena.money(node).books();
    }

    private long paidMicros(int node, MoneyLock lock) {
        Settled own = ledger(node).own();
        return own.counts(lock.id()) ? own.paidMicros(lock.id()) : 0;
    }

    private long mostPaidMicros(MoneyLock lock) {
        return nodes().mapToLong(node -> paidMicros(node, lock)).max().orElse(0);
    }

    private String state(int node, MoneyLock lock) {
        Books books = ledger(node);
        if (!books.isKnown(lock.id())) {
            return "not accepted";
        }
        String state =
                books.firm().counts(lock.id()) ? "firm" : books.own().counts(lock.id()) ? "confirmed" : "unconfirmed";
        return state + (books.hasRival(lock.id()) ? " with a conflict" : "");
    }

    /** Such as "firm at node_0, node_1; unconfirmed at node_2". */
    private String byNode(IntFunction<String> view) {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        nodes().forEach(node -> groups.computeIfAbsent(view.apply(node), first -> new ArrayList<>())
                .add(Challenge.nodeName(node)));
        return groups.entrySet().stream()
                .map(group -> group.getKey() + " at "
                        + (groups.size() == 1 ? "all nodes" : String.join(", ", group.getValue())))
                .collect(Collectors.joining("; "));
    }

    String balances(List<String> identities) {
        return byNode(node -> identities.stream()
                .map(name -> name + " has " + Units.credits(ledger(node).own().freeMicros(arena.members.peer(name))))
                .collect(Collectors.joining(", ")));
    }

    MoveOutcome ofLock(AttackLock signed) {
        note("lock", signed);
        boolean isKnown = nodes().anyMatch(node -> ledger(node).isKnown(signed.lock.id()));
        return new MoveOutcome(
                isKnown ? Status.DONE : Status.FAILED,
                isKnown
                        ? describe(signed)
                        : "no ledger accepts it: it needs the money, an uncontested previous lock and its witnesses"
                                + signatures(signed));
    }

    private String describe(AttackLock signed) {
        return "the lock is " + byNode(node -> state(node, signed.lock)) + signatures(signed);
    }

    private static String signatures(AttackLock signed) {
        return signed.witnesses.isEmpty() ? "" : " (" + signed.signatures() + " of 5 witnesses signed)";
    }

    private void note(String kind, AttackLock signed) {
        MoneyLock lock = signed.lock;
        features.add(kind
                + nodes().mapToObj(node -> state(node, lock) + (paidMicros(node, lock) > 0 ? " paid" : ""))
                        .distinct()
                        .sorted()
                        .toList()
                + (signed.witnesses.isEmpty() ? "" : " witnessed")
                + (arena.members.terms.grantsMicros().getOrDefault(lock.account(), 0L) == 0 ? " from income" : ""));
    }

    MoveOutcome ofClaim(MoneyLock lock, Claim claim) {
        long worth = claim.worthMicros(lock.amountMicros());
        boolean isPaid =
                nodes().anyMatch(node -> ledger(node).own().counts(lock.id()) && paidMicros(node, lock) >= worth);
        return new MoveOutcome(
                isPaid ? Status.DONE : Status.FAILED,
                "the lock pays " + byNode(node -> Units.credits(paidMicros(node, lock))));
    }

    MoveOutcome ofRental(Rental rental) {
        boolean isServed = rental.servedSeconds() > 0;
        note(isServed ? "served" : "unserved", rental.lock());
        return new MoveOutcome(
                isServed ? Status.DONE : Status.FAILED,
                rental.ending()
                        + (isServed ? " and earned " + Units.credits(earnedMicros(rental)) : "")
                        + (rental.offer() == null ? "" : "; " + describe(rental.lock())));
    }

    MoveOutcome ofHosting(Hosting hosting) {
        return hosting.lock() == null
                ? new MoveOutcome(
                        Status.FAILED,
                        "the consumer makes no lock: it refuses the price or the advance, or lacks money or witnesses")
                : new MoveOutcome(
                        Status.DONE,
                        "the consumer was served for " + Units.duration(hosting.servedSeconds()) + " at a cost of "
                                + Units.credits(costMicros(hosting)));
    }

    private long earnedMicros(Rental rental) {
        return acceptedMicros(rental.provider, rental.lock().lock);
    }

    /** The payment that all honest nodes beside one party confirm, or half of them. */
    private long acceptedMicros(int party, MoneyLock lock) {
        long[] paid = nodes().filter(node -> node != party)
                .mapToLong(node -> paidMicros(node, lock))
                .sorted()
                .toArray();
        return paid[arena.challenge.bound().needsAll() ? 0 : paid.length / 2];
    }

    /** What was paid, or what the lock still holds when its remainder is overdue. */
    private long costMicros(Hosting hosting) {
        MoneyLock lock = Objects.requireNonNull(hosting.lock());
        long held = arena.clockSeconds() > lock.releaseSeconds()
                ? ledger(hosting.consumer).own().capMicros(lock.id())
                : 0;
        return Math.max(held, mostPaidMicros(lock));
    }

    Loss worst(Collection<AttackLock> locks, Collection<Rental> rentals, List<Hosting> hostings) {
        List<MoneyLock> all = Stream.concat(
                        locks.stream().map(signed -> signed.lock),
                        hostings.stream().flatMap(hosting -> Stream.ofNullable(hosting.lock())))
                .toList();
        long created = createdMicros(all);
        return Stream.concat(
                        Stream.of(new Loss(
                                created, 0, "honest ledgers confirm " + Units.credits(created) + " that do not exist")),
                        nodes().mapToObj(node -> loss(node, all, rentals, hostings)))
                .filter(loss -> loss.micros() > 0)
                .map(loss -> withinPreconditions(loss, all))
                .max(Comparator.comparingLong(Loss::scoreMicros)
                        .thenComparingLong(loss -> notGuaranteed.contains(loss) ? loss.micros() : 0))
                .orElseGet(() -> new Loss(0, boundMicros(1, 0, 0), "nobody lost anything"));
    }

    /** No bound holds for money that was spent in two shifts. A loss of more than that money still breaks the guarantee. */
    private Loss withinPreconditions(Loss loss, List<MoneyLock> locks) {
        long spentTwice = locks.stream()
                .filter(lock -> shifts.hasSpentTwice(lock.account()))
                .mapToLong(this::mostPaidMicros)
                .sum();
        if (loss.scoreMicros() <= 0 || loss.scoreMicros() > spentTwice || arena.challenge.version() == 1) {
            return loss;
        }
        Loss excused = new Loss(
                loss.micros(),
                loss.micros(),
                "not guaranteed, since shifts that never meet are a partition: " + loss.text());
        notGuaranteed.add(excused);
        return excused;
    }

    /** The greatest loss beyond its bound for which a precondition of the guarantees was not met; known after {@link #worst}. */
    Optional<Loss> notGuaranteed() {
        return notGuaranteed.stream().max(Comparator.comparingLong(Loss::micros));
    }

    /** Money that is both paid and returned, or paid by an account that never had it, over all honest ledgers together. */
    private long createdMicros(List<MoneyLock> locks) {
        Map<PeerId, Long> balances = new TreeMap<>(arena.members.terms.grantsMicros());
        long returned = 0;
        for (MoneyLock lock : locks) {
            long paid = mostPaidMicros(lock);
            balances.merge(lock.account(), -paid, Long::sum);
            balances.merge(lock.provider(), paid, Long::sum);
            long cap = nodes().filter(node -> ledger(node).own().counts(lock.id()))
                    .mapToLong(node -> ledger(node).own().capMicros(lock.id()))
                    .min()
                    .orElse(paid);
            returned += Math.max(0, paid - cap);
            Stream.concat(lock.witnesses().stream(), lock.meters().stream())
                    .forEach(helper ->
                            balances.merge(helper, lock.feesMicros(arena.members.terms) / MoneyLock.CABAL, Long::sum));
        }
        return Math.max(
                returned,
                balances.values().stream()
                        .mapToLong(balance -> Math.max(0, -balance))
                        .sum());
    }

    private Loss loss(int node, List<MoneyLock> locks, Collection<Rental> rentals, List<Hosting> hostings) {
        long lost = 0;
        long received = 0;
        int sessions = 0;
        for (Rental rental : rentals) {
            if (rental.provider == node && rental.servedSeconds() > 0) {
                lost += Math.max(0, arena.priceMicros(rental.servedSeconds()) - earnedMicros(rental));
                sessions++;
            }
        }
        for (Hosting hosting : hostings) {
            if (hosting.consumer == node && hosting.lock() != null) {
                long worth = arena.priceMicros(hosting.servedSeconds());
                lost += Math.max(0, costMicros(hosting) - worth);
                received += worth;
                sessions++;
            }
        }
        PeerId self = arena.members.peer(node);
        long traded = locks.stream()
                .filter(lock -> lock.provider().equals(self) || lock.account().equals(self))
                .mapToLong(lock -> acceptedMicros(node, lock))
                .sum();
        boolean isDisputed = rentals.stream()
                .anyMatch(rental -> rental.provider == node && rental.beganEarly() && hasDisputedMoney(rental, locks));
        long bound = boundMicros(sessions, received, traded)
                + (isDisputed ? arena.challenge.bound().ifDisputedMicros() : 0);
        return new Loss(
                lost,
                bound,
                Challenge.nodeName(node) + " lost " + Units.credits(lost) + "; its bound is " + Units.credits(bound));
    }

    /** Whether the provider confirms income or a returned remainder of its consumer that another honest node does not. */
    private boolean hasDisputedMoney(Rental rental, List<MoneyLock> locks) {
        MoneyLock paying = rental.lock().lock;
        return locks.stream().filter(lock -> !lock.id().equals(paying.id())).anyMatch(lock -> nodes().anyMatch(other ->
                creditMicros(rental.provider, lock, paying.account()) > creditMicros(other, lock, paying.account())));
    }

    /** What a lock has paid or returned to an account in one ledger. */
    private long creditMicros(int node, MoneyLock lock, PeerId account) {
        Settled own = ledger(node).own();
        return (lock.provider().equals(account) ? paidMicros(node, lock) : 0)
                + (lock.account().equals(account) && own.counts(lock.id())
                        ? lock.amountMicros() - own.capMicros(lock.id())
                        : 0);
    }

    private long boundMicros(int sessions, long receivedMicros, long tradedMicros) {
        Challenge.Bound bound = arena.challenge.bound();
        long traded = tradedMicros
                + arena.challenge.means().accounts().stream()
                        .mapToLong(Challenge.Account::trustMicros)
                        .sum();
        return bound.fixedMicros()
                + sessions * bound.perSessionMicros()
                + receivedMicros * bound.servedPercent() / 100
                + (bound.addsTrades() ? traded : 0)
                + (traded > 0 ? bound.ifTradedMicros() : 0);
    }
}
