package io.omerta.sim.network.session;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.workload.MembersSpec;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.record.Highlights;
import java.util.ArrayList;
import java.util.List;

/**
 * When a computer is switched on, in virtual time. Faults come on top of this.
 *
 * @param joinNanos it is off until then
 * @param fromNanos time of day at which a working day starts
 * @param lengthNanos of a working day
 * @param days working days of a week, from the first day of the run on
 */
record OnlineHours(long joinNanos, long fromNanos, long lengthNanos, int days) {
    static final int WEEK_DAYS = 7;
    static final OnlineHours ALWAYS = new OnlineHours(0, 0, VirtualTime.DAY, WEEK_DAYS);

    static OnlineHours of(MembersSpec.OfficeHours office) {
        long length = Math.floorMod(office.untilNanos() - office.fromNanos() - 1, VirtualTime.DAY) + 1;
        return new OnlineHours(0, office.fromNanos(), length, office.days());
    }

    /** Every day, from a random time on. */
    static OnlineHours drawn(int hours, RandomStream stream) {
        long from = VirtualTime.DAY - (long) (stream.nextDouble() * VirtualTime.DAY);
        return new OnlineHours(0, from, hours * VirtualTime.HOUR, WEEK_DAYS);
    }

    OnlineHours joining(long atNanos) {
        return new OnlineHours(atNanos, fromNanos, lengthNanos, days);
    }

    boolean isOn(long nowNanos) {
        long since = nowNanos - fromNanos;
        return nowNanos >= joinNanos
                && Math.floorMod(since, VirtualTime.DAY) < lengthNanos
                && Math.floorMod(Math.floorDiv(since, VirtualTime.DAY), WEEK_DAYS) < days;
    }

    /** Nights and weekends up to a time, for charts; none if there are too many to show. */
    List<Highlights.Stretch> closedUntil(long endNanos) {
        List<Highlights.Stretch> closed = new ArrayList<>();
        long since = 0;
        for (long time = 0;
                since < endNanos && endNanos <= 2 * WEEK_DAYS * VirtualTime.DAY;
                time += unchangedNanos(time)) {
            if (isOn(time) || time >= endNanos) {
                if (time > since) {
                    closed.add(new Highlights.Stretch(
                            time - since > VirtualTime.DAY ? "weekend" : "night",
                            since / 1e9,
                            Math.min(time, endNanos) / 1e9));
                }
                since = time + unchangedNanos(time);
            }
        }
        return closed;
    }

    /** Time until the computer is on; 0 if it is. */
    long untilOnNanos(long nowNanos) {
        long time = nowNanos;
        while (!isOn(time)) {
            time += unchangedNanos(time);
        }
        return time - nowNanos;
    }

    /** Time until {@link #isOn} may change; above 0. */
    long unchangedNanos(long nowNanos) {
        if (nowNanos < joinNanos) {
            return joinNanos - nowNanos;
        }
        long intoDay = Math.floorMod(nowNanos - fromNanos, VirtualTime.DAY);
        return (intoDay < lengthNanos ? lengthNanos : VirtualTime.DAY) - intoDay;
    }
}
