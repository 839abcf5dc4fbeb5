package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Whatever the other side does, an honest provider never serves more than {@link ProtocolRule#AHEAD_MAX} beyond its receipts and the credit that it has given, and an honest consumer never signs for
 * much longer than it, or three meters, have seen its machine run.
 */
public final class FairPay implements SessionCheck {
    private final RuleSet rules;

    /** The longest unpaid time, and the second until the machine has stopped. */
    private final long unpaidSeconds;

    /** The longest time paid ahead, what a consumer forgives that it has not seen, and until it looks again. */
    private final long beyondSeconds;

    private final Findings findings = new Findings();

    /** When consumers whose sessions go on were first told of their machines. */
    private final Map<SessionKey, Long> toldNanos = new LinkedHashMap<>();

    /** In ended sessions, by consumer and provider. */
    private final Map<List<Value>, Long> servedSeconds = new LinkedHashMap<>();

    private final ServiceTimes times;
    private final OfferedPrices prices;

    /** Judges by the parties' own counts, and by the service that the simulator measures. */
    public FairPay(RuleSet rules, ServiceFacts facts, OfferedPrices prices) {
        this.rules = rules;
        this.unpaidSeconds = Math.ceilDiv(rules.get(ProtocolRule.AHEAD_MAX), 1_000) + 1;
        this.beyondSeconds = Math.ceilDiv(
                rules.get(ProtocolRule.AHEAD_MAX)
                        + rules.get(ProtocolRule.UNSERVED_MAX)
                        + rules.get(ProtocolRule.RECEIPT_EVERY),
                1_000);
        this.times = new ServiceTimes(facts);
        this.prices = prices;
    }

    @Override
    public String id() {
        return "fair-pay";
    }

    @Override
    public String statement() {
        return "no honest provider serves more than "
                + rules.text(ProtocolRule.AHEAD_MAX).replaceFirst("^1 min$", "a minute")
                + " unpaid, and no honest consumer signs for a VM" + " that it cannot reach";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return transaction.equals("01@2") ? Interest.ALL : Interest.NONE;
    }

    @Override
    public void stepped(SessionStep step) {
        if (!step.isOf("01@2") || step.key().role().equals("Meter")) {
            return;
        }
        MachineView machine = step.machine();
        times.observe(step.node(), step.key(), machine, step.timeNanos());
        if (step.enters("Provider", "ENDED")) {
            judgeProvider(step.key(), machine, step.timeNanos(), step::toString);
        } else if (step.enters("Consumer", "METERED")) {
            toldNanos.putIfAbsent(step.key(), step.timeNanos());
        } else if (step.enters("Consumer", "ENDED")) {
            judgeConsumer(step.key(), machine, step.timeNanos(), step::toString);
        }
    }

    /** Sessions that go on, or whose node is down, are judged by what they have counted so far. */
    @Override
    public void ended(SessionBook book) {
        for (SessionBook.Entry entry : book.open()) {
            MachineView machine = entry.machine();
            if (!entry.key().transaction().equals("01@2") || !(Variables.of(machine, "lock") instanceof Struct)) {
                continue;
            }
            Supplier<String> who = () -> "node " + entry.node() + ", " + entry.key() + ", in "
                    + machine.state().name();
            times.observe(entry.node(), entry.key(), machine, book.horizonNanos());
            switch (entry.key().role()) {
                case "Provider" -> judgeProvider(entry.key(), machine, book.nowNanos(), who);
                case "Consumer" -> judgeConsumer(entry.key(), machine, book.nowNanos(), who);
                default -> {}
            }
        }
    }

    private void judgeProvider(SessionKey key, MachineView machine, long timeNanos, Supplier<String> who) {
        if (Variables.of(machine, "lock") instanceof Struct lock) {
            Hash session = key.session();
            long measured = prices.worthMicros(session, lock, times.stopSeconds(key));
            long unpaid = Math.max(prices.servedMicros(session, machine), measured)
                    - Math.max(number(machine, "total"), number(machine, "credit"));
            findings.expect(
                    unpaid <= prices.worthMicros(session, lock, unpaidSeconds) + 1,
                    timeNanos,
                    () -> who.get() + " was not paid " + unpaid + " micro-credits");
        }
    }

    private void judgeConsumer(SessionKey key, MachineView machine, long timeNanos, Supplier<String> who) {
        if (Variables.of(machine, "lock") instanceof Struct lock) {
            // What it, or its meters, believe to have seen may rest on its provider's word. No machine has run for
            // more than the unpaid minute before its consumer was told of it.
            Long told = toldNanos.remove(key);
            long sinceTold = told == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(timeNanos - told);
            long served = times.stopSeconds(key);
            long most = served > 0 ? served : Math.min(sinceTold, meteredSeconds(machine, lock));
            long seen = Math.min(number(machine, "seen") / 1_000, most + unpaidSeconds);
            long total = number(machine, "total");
            // A renewal may use what earlier sessions of its rental have not forgiven.
            long servedBefore = servedSeconds.merge(List.of(lock.get(0), lock.get(2)), seen, Long::sum) - seen;
            long earlier = Variables.of(machine, "patience") instanceof Struct patience
                            && patience.get("earlier") instanceof Value.Int millis
                    ? Math.min(servedBefore, millis.value() / 1_000)
                    : 0;
            findings.expect(
                    total
                            <= mostFor(
                                    lock,
                                    seen + rules.shareOf(ProtocolRule.FORGIVEN_SHARE, seen + earlier) + beyondSeconds),
                    timeNanos,
                    () -> who.get() + " has signed " + total + " micro-credits for " + seen + " s");
        }
    }

    /** Meters check only the VM's key, which a provider can use without a VM. That can cost the consumer's limit. */
    private static long meteredSeconds(MachineView consumer, Struct lock) {
        return Variables.of(consumer, "away") instanceof Struct away
                        && away.get("limit") instanceof Value.Int limit
                        && lock.get("rate") instanceof Value.Int rate
                ? (long) (3600.0 * limit.value() / Math.max(1, rate.value()))
                : 0;
    }

    /** The price, however it is rounded. */
    private static long mostFor(Struct lock, long seconds) {
        return price(lock, seconds) + 1;
    }

    private static long price(Struct lock, long seconds) {
        return lock.get("rate") instanceof Value.Int rate && lock.get("amount") instanceof Value.Int amount
                ? Price.ofSeconds(seconds, rate.value(), amount.value())
                : 0;
    }

    private static long number(MachineView machine, String name) {
        return Variables.of(machine, name) instanceof Value.Int number ? number.value() : 0;
    }
}
