package io.omerta.protocol.explore.state;

import io.omerta.protocol.explore.state.ChosenSurroundings.Delays;
import io.omerta.protocol.explore.state.TimeoutLiveness.Rest;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.wire.Fingerprint;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * All runs of one member to whom nothing is sent any more, depth first over the answers of its host. Here time passes: timers run
 * out in the order in which they are due, those that run at first counted anew, and the clock shows it.
 */
final class LoneRuns {
    /**
     * What a member is like between two timers.
     *
     * @param due when each timer that runs is due, by its number; in milliseconds
     */
    private record Moment(Fingerprint machine, int drawn, Map<Integer, Long> due) {
        /** The same whatever the clock shows. */
        Moment since(long millis) {
            Map<Integer, Long> left = new TreeMap<>();
            due.forEach((timer, at) -> left.put(timer, at - millis));
            return new Moment(machine, drawn, left);
        }
    }

    /** A timer of the run that is followed. It runs out once for each way in which the host can answer. */
    private static final class Expiry {
        private final Configuration before;
        private final Moment moment;
        private final Moment timeless;
        private final int timer;
        private final long atMillis;
        private final ChosenSurroundings surroundings;

        /** How many steps of the run before it have looked at the clock. */
        private final int looks;

        private boolean isTaken;

        Expiry(Configuration before, Moment moment, int timer, long atMillis, ChosenSurroundings host, int looks) {
            this.before = before;
            this.moment = moment;
            this.timeless = moment.since(atMillis);
            this.timer = timer;
            this.atMillis = atMillis;
            this.surroundings = host;
            this.looks = looks;
        }
    }

    private final Reactions reactions;
    private final ActorState actor;
    private final Delays delays;
    private final Deque<Expiry> run = new ArrayDeque<>();

    /** Moments from which the member comes to rest: hosts that answer otherwise may lead to the same. */
    private final Set<Moment> drained = new LinkedHashSet<>();

    /** Moments of the run without their time, and how often the clock had been looked at until the last of each. */
    private final Map<Moment, Integer> passed = new LinkedHashMap<>();

    LoneRuns(Reactions reactions, ActorState actor, Delays delays) {
        this.delays = delays;
        this.reactions = reactions;
        this.actor = actor;
    }

    /** @param expiriesMax timers that may run out in all runs together */
    Rest rest(int expiriesMax) {
        Map<Integer, Long> due = new TreeMap<>();
        for (long left = actor.configuration.armedTimers(); left != 0; left &= left - 1) {
            int timer = Long.numberOfTrailingZeros(left);
            due.put(
                    timer,
                    delays == Delays.LONGEST
                            ? actor.member.machine().longestTimerMillis(timer)
                            : actor.member.machine().timerMillis(timer));
        }
        boolean mayRest = arrive(actor.configuration, actor.drawn, due, 0);
        int expiries = 0;
        while (mayRest && !run.isEmpty()) {
            Expiry last = run.getLast();
            if (last.isTaken && !last.surroundings.advance()) {
                run.removeLast();
                passed.remove(last.timeless);
                drained.add(last.moment);
            } else if (expiries++ == expiriesMax) {
                return Rest.UNKNOWN;
            } else {
                mayRest = take(last);
            }
        }
        return mayRest ? Rest.COMES : Rest.NEVER;
    }

    private boolean take(Expiry expiry) {
        expiry.isTaken = true;
        Outcome outcome = reactions.step(
                actor.member, expiry.before, new MachineInput.Expired(expiry.timer), expiry.surroundings);
        Map<Integer, Long> later = new TreeMap<>(expiry.moment.due());
        later.remove(expiry.timer);
        for (MachineEffect effect : outcome.effects()) {
            if (effect instanceof MachineEffect.ArmTimer arm) {
                later.put(arm.timer(), expiry.atMillis + arm.delayMillis());
            } else if (effect instanceof MachineEffect.CancelTimer cancel) {
                later.remove(cancel.timer());
            }
        }
        int looks = expiry.looks + (expiry.surroundings.wasClockRead() ? 1 : 0);
        return arrive(outcome.next(), expiry.surroundings.drawn(), later, looks);
    }

    /** Makes the run longer if the member has yet to rest. False if it is sure never to. */
    private boolean arrive(Configuration configuration, int drawn, Map<Integer, Long> due, int looks) {
        if (TimeoutLiveness.isRest(configuration.state())) {
            return true;
        }
        if (due.isEmpty()) {
            return false;
        }
        Moment moment = new Moment(configuration.fingerprint(), drawn, due);
        if (drained.contains(moment)) {
            return true;
        }
        Map.Entry<Integer, Long> next =
                due.entrySet().stream().min(Map.Entry.comparingByValue()).orElseThrow();
        ChosenSurroundings host =
                reactions.surroundings(actor.member, drawn, actor.seenMillis + next.getValue(), delays);
        Expiry expiry = new Expiry(configuration, moment, next.getKey(), next.getValue(), host, looks);
        run.addLast(expiry);
        // Who comes back to the same without a look at the clock does so for ever. Who has looked may be waiting for a
        // time.
        Integer before = passed.put(expiry.timeless, looks);
        return before == null || before != looks;
    }
}
