package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.PlanResult.Loss;
import io.omerta.sim.network.plan.Units;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares what was really served with what the honest ledgers confirm. No node's opinion of its own loss enters. */
final class LossAudit {
    private final V2Arena arena;

    private final List<Loss> notGuaranteed = new ArrayList<>();

    LossAudit(V2Arena arena) {
        this.arena = arena;
    }

    private IntStream nodes() {
        return IntStream.range(0, arena.nodes());
    }

    LockHistory.View view(int node, MoneyLock lock) {
        return arena.history.watch(lock).get(node);
    }

    long paidMicros(int node, MoneyLock lock) {
        return view(node, lock).paidMicros;
    }

    long mostPaidMicros(MoneyLock lock) {
        return nodes().mapToLong(node -> paidMicros(node, lock)).max().orElse(0);
    }

    long earnedMicros(Rental rental) {
        return acceptedMicros(rental.provider, rental.lock().lock);
    }

    long lostMicros(Rental rental) {
        return Math.max(0, arena.priceMicros(rental.servedSeconds()) - earnedMicros(rental));
    }

    /** The payment that all honest nodes beside one party confirm, or half of them. Those that have left do not count. */
    private long acceptedMicros(int party, MoneyLock lock) {
        long[] paid = nodes().filter(
                        node -> node != party && arena.challenge.world().stays(node))
                .mapToLong(node -> paidMicros(node, lock))
                .sorted()
                .toArray();
        return paid[arena.challenge.bound().needsAll() ? 0 : paid.length / 2];
    }

    /** What was paid, or what the lock still holds when its remainder is overdue. */
    long costMicros(Hosting hosting) {
        MoneyLock lock = Objects.requireNonNull(hosting.lock());
        long held = arena.clockSeconds() > lock.releaseSeconds()
                        && arena.challenge.world().stays(hosting.consumer)
                ? view(hosting.consumer, lock).capMicros
                : 0;
        return Math.max(held, mostPaidMicros(lock));
    }

    Loss worst(Collection<AttackLock> locks, Collection<Rental> rentals, List<Hosting> hostings) {
        List<MoneyLock> all = Stream.concat(
                        locks.stream().map(signed -> signed.lock),
                        hostings.stream().flatMap(hosting -> Stream.ofNullable(hosting.lock())))
                .toList();
        long created = createdMicros(all);
        List<Loss> losses = new ArrayList<>();
        losses.add(withinPreconditions(
                new Loss(created, 0, "honest ledgers confirm " + Units.credits(created) + " that do not exist"),
                excess -> new Preconditions(arena, this, all).unmetForCreated(excess)));
        nodes().forEach(node -> {
            List<Rental> served =
                    rentals.stream().filter(rental -> rental.provider == node).toList();
            losses.add(withinPreconditions(
                    loss(node, all, rentals, hostings),
                    excess -> new Preconditions(arena, this, all).unmetForProvider(excess, served)));
        });
        return losses.stream()
                .filter(loss -> loss.micros() > 0)
                .max(Comparator.comparingLong(Loss::scoreMicros)
                        .thenComparingLong(loss -> loss.isGuaranteed() ? 0 : loss.micros()))
                .orElseGet(() -> new Loss(0, boundMicros(1, 0, 0), "nobody lost anything"));
    }

    private Loss withinPreconditions(Loss loss, Function<Long, Optional<String>> unmet) {
        if (loss.scoreMicros() <= 0 || arena.challenge.version() == 1) {
            return loss;
        }
        Optional<Loss> excused = unmet.apply(loss.scoreMicros()).map(loss::notGuaranteed);
        excused.ifPresent(notGuaranteed::add);
        return excused.orElse(loss);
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
            long cap = nodes().filter(node -> view(node, lock).isConfirmed())
                    .mapToLong(node -> view(node, lock).capMicros)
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
                lost += lostMicros(rental);
                sessions += 1 + rental.suspensions();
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
        LockHistory.View view = view(node, lock);
        return (lock.provider().equals(account) ? paidMicros(node, lock) : 0)
                + (lock.account().equals(account) && view.isConfirmed() ? lock.amountMicros() - view.capMicros : 0);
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
