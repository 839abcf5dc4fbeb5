package io.omerta.sim.network.session;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.stats.Observation;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Why the rentals of honest consumers ended, and how many were completed. */
final class SessionEndings implements SessionListener {
    static final String COMPLETED = "sessions.completed";

    /** Probes are ten seconds apart, and the last may find that the provider has just ended the rental. */
    private static final long LAST_PROBE_MILLIS = 15_000;

    /** The consumer got all that it had asked or locked for. */
    private static final List<String> FULFILLED =
            List.of(Reason.DONE.name(), Reason.TIME_IS_OVER.name(), Reason.MONEY_IS_OVER.name());

    /** StopReason of transaction 01, so that every replication has the same metrics. */
    private enum Reason {
        DONE("the consumer was done"),
        TIME_IS_OVER("the lock expired"),
        UNPAID("receipts stopped"),
        MONEY_IS_OVER("the lock was used up"),
        UNSERVED("the VM was unreachable"),
        NO_MACHINE("no VM started"),
        MACHINE_DIED("the VM died"),
        PROVIDER_LEAVES("the provider closed the lock");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    private final IntPredicate honest;
    private final Map<Hash, String> reasons = new LinkedHashMap<>();
    private final Map<String, Long> retired = new LinkedHashMap<>();
    private long completed;

    SessionEndings(IntPredicate honest) {
        this.honest = honest;
    }

    @Override
    public void stepped(long timeNanos, int node, SessionKey key, MachineInput input, Outcome outcome) {
        if (outcome.next().state().terminal()
                && key.transaction().equals("01@2")
                && key.role().equals("Consumer")
                && honest.test(node)
                && outcome.next().variable("reason") instanceof Value.EnumMember reason) {
            boolean isFirstEnd = reasons.put(key.session(), reason.name()) == null;
            completed += isFirstEnd && wasServedToTheEnd(outcome.next()) && FULFILLED.contains(reason.name()) ? 1 : 0;
        }
    }

    /** A consumer also stops when its time is up although the VM is long gone. */
    private static boolean wasServedToTheEnd(MachineView consumer) {
        return consumer.variable("seen") instanceof Value.Int millis
                && millis.value() > 0
                && consumer.variable("looked_at") instanceof Value.Timestamp looked
                && consumer.variable("last_reached") instanceof Value.Timestamp reached
                && looked.millis() - reached.millis() <= LAST_PROBE_MILLIS;
    }

    Observation completed() {
        return Observation.count(COMPLETED, "rentals completed", completed);
    }

    List<Observation> observations() {
        return Stream.of(Reason.values())
                .map(reason -> Observation.count(
                        "sessions.ended." + reason.name().toLowerCase(Locale.ROOT),
                        "sessions that ended because " + reason.text,
                        (double) retired.getOrDefault(reason.name(), 0L)
                                + Collections.frequency(reasons.values(), reason.name())))
                .toList();
    }

    @Override
    public void retire(Hash session) {
        String reason = reasons.remove(session);
        if (reason != null) {
            retired.merge(reason, 1L, Long::sum);
        }
    }
}
