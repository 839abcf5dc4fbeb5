package io.omerta.sim.network.payment;

import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.money.books.NextGrace;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.random.RandomStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** When honest peers want a VM, whom they rent it from, and the lock that they sign for it. */
final class Consumers {
    private static final long DAY = AwakeTimes.DAY;

    private final PaymentsSpec spec;
    private final Society society;
    private final Names names;
    private final TradeLocks locks;
    private final HonestTrade trade;
    private final PaymentFindings findings;
    private final AttackIncome income;
    private final RandomStream stream;

    /** When the latest purchase of each peer was due. What is due while it is offline, it buys when it returns. */
    private final long[] dueSeconds;

    Consumers(
            PaymentsSpec spec,
            Society society,
            Names names,
            TradeLocks locks,
            HonestTrade trade,
            PaymentFindings findings,
            AttackIncome income,
            RandomStream stream) {
        this.spec = spec;
        this.society = society;
        this.names = names;
        this.locks = locks;
        this.trade = trade;
        this.findings = findings;
        this.income = income;
        this.stream = stream;
        this.dueSeconds = new long[society.peers().size()];
    }

    /** Draws the time of a peer's next purchase; empty if it makes no more. */
    OptionalLong nextSeconds(int peer, long after) {
        double perDay = spec.purchases().perDay();
        if (perDay == 0) {
            return OptionalLong.empty();
        }
        dueSeconds[peer] += 1 + (long) Math.min(stream.nextExponential() * DAY / perDay, (double) spec.days() * DAY);
        long time = society.awake().up(peer, Math.max(dueSeconds[peer], after + 1), 1);
        return time < spec.days() * DAY ? OptionalLong.of(time) : OptionalLong.empty();
    }

    /** The lock for a purchase; empty if the consumer lacks money or an honest provider. */
    Optional<MoneyLock> buy(int number, long now) {
        PaymentPeer consumer = society.peers().get(number);
        if (stream.nextBernoulli(spec.purchases().fromStrangers())) {
            findings.taken(paidAhead(consumer, now));
            trade.unmet(now, number, false);
            return Optional.empty();
        }
        List<Integer> known = society.acquaintances(number).stream()
                .filter(other -> society.awake().isAwake(other, now))
                .toList();
        long amount = spec.peers().rateMicros() * spec.purchases().hours();
        boolean lacksMoney = !canSpend(consumer, amount + society.terms().stampMicros(), now);
        if (known.isEmpty() || lacksMoney) {
            trade.unmet(now, number, lacksMoney);
            return Optional.empty();
        }
        PaymentPeer provider = society.peers().get(known.get(stream.nextInt(known.size())));
        long start = consumer.clock(now);
        long grace = spec.graceSeconds() == 0
                ? 0
                : NextGrace.seconds(
                        society.ledgers().ofAccount(consumer, consumer, now),
                        consumer.belief(),
                        consumer.id(),
                        provider.id(),
                        amount,
                        start);
        MoneyLock lock = new MoneyLock(
                names.hash(),
                consumer.id(),
                locks.lastOf(consumer.id()),
                provider.id(),
                amount,
                spec.peers().rateMicros(),
                start,
                start + Math.min(MoneyTerms.DAY, (spec.purchases().hours() + 3L) * MoneyTerms.HOUR) + grace,
                List.of(),
                start,
                List.of());
        locks.add(lock);
        trade.locked(now, number, provider.number(), lock);
        return Optional.of(lock);
    }

    private boolean canSpend(PaymentPeer consumer, long micros, long now) {
        if (society.ledgers().surelyHas(consumer, micros)) {
            return true;
        }
        long free = society.ledgers().freeMicros(consumer, now);
        return free - income.heldMicros(consumer, free, now) >= micros;
    }

    /** What a stranger gets who asks for the most that may be paid ahead, and then does not serve. */
    private long paidAhead(PaymentPeer consumer, long now) {
        PeerId stranger = names.anonymous();
        long ahead = Price.ofSeconds(Allowance.AHEAD_MAX_SECONDS, spec.peers().rateMicros(), Long.MAX_VALUE);
        long clock = consumer.clock(now);
        Belief belief = consumer.belief();
        if (ahead > belief.leftToPayMicros(spec.peers().allowanceMicros(), clock)) {
            return 0;
        }
        belief.pay(names.hash(), ahead, stranger, clock);
        return ahead;
    }
}
