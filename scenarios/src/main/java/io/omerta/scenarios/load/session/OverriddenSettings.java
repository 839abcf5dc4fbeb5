package io.omerta.scenarios.load.session;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.workload.SessionsSpec.Metered;
import io.omerta.sim.network.workload.SessionsSpec.Reach;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import java.util.List;
import java.util.Objects;

/** Refuses settings of sessions that another setting would override, so that a run would not be the one that was asked for. */
final class OverriddenSettings {
    private OverriddenSettings() {}

    static void check(Fields fields) {

        Metered metered = fields.find(MeteredSchema.METERED);
        if (metered == null) {
            return;
        }
        checkLength(fields, metered);

        NodeSelector laptops = metered.laptops();
        if (!laptops.equals(Metered.USUAL.laptops())
                && metered.members().officeHours().stream()
                        .anyMatch(office -> office.nodes() instanceof NodeSelector.All
                                || (office.nodes() instanceof NodeSelector.Ids
                                        && office.nodes().equals(laptops)))) {
            fields.problem(
                    MeteredSchema.METERED,
                    "metered.office_hours overrides metered.laptops for every laptop",
                    "remove one of the two, or give them different nodes");
        }
    }

    /**
     * A rental ends with its lock, or when the lock's money is used up. Listed locks may be meant to run out, by an amount or a
     * lock_duration that the scenario gives. A batch job renews its locks, and has no such length.
     */
    private static void checkLength(Fields fields, Metered metered) {
        Long nanos = fields.find(SessionsSchema.SESSION_DURATION);
        Long amount = fields.find(SessionsSchema.AMOUNT);
        Long rate = fields.find(SessionsSchema.HOURLY_RATE);
        boolean generated = isPositive(fields, SessionsSchema.SESSIONS) || isPositive(fields, SessionsSchema.PER_DAY);
        boolean listed = !Objects.requireNonNullElse(fields.find(SessionsSchema.LOCKS), List.of())
                .isEmpty();
        if (nanos == null || amount == null || rate == null || fields.find(SessionsSchema.REACH) == Reach.LOCK) {
            return;
        }
        String asked = "session_duration is " + VirtualTime.format(nanos);
        if ((generated || (listed && metered.lockNanos() == Metered.USUAL.lockNanos()))
                && nanos > metered.lockNanos()) {
            fields.problem(
                    SessionsSchema.SESSION_DURATION,
                    asked + ", but a rental ends with its lock, after the " + VirtualTime.format(metered.lockNanos())
                            + " of metered.lock_duration",
                    "raise metered.lock_duration, to at most a day, or shorten session_duration");
        }
        double paidNanos = (double) VirtualTime.HOUR * amount / rate;
        if (generated && nanos > paidNanos) {
            fields.problem(
                    SessionsSchema.SESSION_DURATION,
                    asked + ", but amount pays for only " + VirtualTime.format((long) paidNanos) + " at hourly_rate",
                    "raise amount, or shorten session_duration");
        }
    }

    private static boolean isPositive(Fields fields, Key<? extends Number> key) {
        Number value = fields.find(key);
        return value != null && value.doubleValue() > 0;
    }
}
