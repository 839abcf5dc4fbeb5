package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Whatever the other side does, an honest provider never serves more than a minute unpaid, and an honest consumer never signs for
 * much longer than it, or three meters, have seen its machine run.
 */
public final class FairPay implements SessionCheck {
    /** A minute unpaid, and the second until the machine has stopped. */
    private static final long UNPAID_SECONDS = 61;

    /** The longest time paid ahead, what a consumer forgives that it has not seen, and until it looks again. */
    private static final long BEYOND_SECONDS = 60 + 60 + 10;

    /** It forgives one more minute for each hour. */
    private static final long FORGIVEN_PART = 60;

    private final Findings findings = new Findings();

    /** When consumers whose sessions go on were first told of their machines. */
    private final Map<SessionKey, Long> toldNanos = new LinkedHashMap<>();

    @Override
    public String id() {
        return "fair-pay";
    }

    @Override
    public String statement() {
        return "no honest provider serves more than a minute unpaid, and no honest consumer signs for a machine that"
                + " it does not reach";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return Interest.arrivalsIn("METERED", "ENDED");
    }

    @Override
    public void stepped(SessionStep step) {
        if (!step.isOf("01@2") || !(Variables.of(step.machine(), "lock") instanceof Struct lock)) {
            return;
        }
        long total = number(step.machine(), "total");
        if (step.enters("Provider", "ENDED")) {
            long unpaid = number(step.machine(), "owed") - total;
            findings.expect(
                    unpaid <= price(lock, UNPAID_SECONDS),
                    step.timeNanos(),
                    () -> step + " was not paid " + unpaid + " micro-credits");
        } else if (step.enters("Consumer", "METERED")) {
            toldNanos.putIfAbsent(step.key(), step.timeNanos());
        } else if (step.enters("Consumer", "ENDED")) {
            // What it believes to have seen may rest on its provider's word. No machine has run for more than the
            // unpaid minute before its consumer was told of it.
            Long told = toldNanos.remove(step.key());
            long most = told == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(step.timeNanos() - told);
            long seen = Math.min(seenSeconds(step), most + UNPAID_SECONDS);
            findings.expect(
                    total <= price(lock, seen + seen / FORGIVEN_PART + BEYOND_SECONDS),
                    step.timeNanos(),
                    () -> step + " has signed " + total + " micro-credits for " + seen + " s");
        }
    }

    /** How long the consumer, or its meters, have seen the machine run. */
    private static long seenSeconds(SessionStep step) {
        return number(step.machine(), "seen") / 1_000;
    }

    private static long price(Struct lock, long seconds) {
        return lock.get("rate") instanceof Value.Int rate && lock.get("amount") instanceof Value.Int amount
                ? Price.ofSeconds(seconds, rate.value(), amount.value()) + 1
                : 0;
    }

    private static long number(MachineView machine, String name) {
        return Variables.of(machine, name) instanceof Value.Int number ? number.value() : 0;
    }
}
