package io.omerta.sim.network.protocol;

import io.omerta.protocol.language.model.StateModel;
import io.omerta.protocol.language.model.TransitionModel;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.stats.DelayHistogram;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.Tally;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What is counted of sessions. */
final class Marks {
    /** Of one count. */
    private static final class Tallies {
        private long messages;
        private DelayHistogram after = new DelayHistogram();
        private final Tally stays = new Tally();
        private final Tally values = new Tally();
    }

    private final List<Count> counts;
    private final List<Tallies> tallies = new ArrayList<>();

    /** Number of the first session that began after the warm-up: shares and lengths are of those from it on. */
    private long firstSession;

    private long sessions;
    private long missed;
    private long sent;
    private DelayHistogram lengths = new DelayHistogram();

    Marks(List<Count> counts) {
        this.counts = counts;
        clear();
    }

    /** @throws IllegalArgumentException if a count takes the name of another metric */
    static void requireDistinctMetrics(List<Count> counts) {
        Set<String> names = new TreeSet<>();
        for (Observation metric : new Marks(counts).observations(List.of(), 0)) {
            if (!names.add(metric.name())) {
                throw new IllegalArgumentException(
                        "two metrics would be called " + metric.name() + "; give the count another name");
            }
        }
    }

    /** What was counted so far does not count. */
    void clear() {
        firstSession += sessions;
        sessions = 0;
        missed = 0;
        sent = 0;
        lengths = new DelayHistogram();
        tallies.clear();
        counts.forEach(count -> tallies.add(new Tallies()));
    }

    void begins() {
        sessions++;
    }

    void ends(Session session, long nowNanos) {
        if (session.number >= firstSession) {
            lengths.add(nowNanos - session.begunNanos);
        }
        session.members.forEach(member -> remains(member, nowNanos));
    }

    /** A call found its node down. */
    void misses() {
        missed++;
    }

    void sends(Session session, String message) {
        sent += session.number >= firstSession ? 1 : 0;
        for (int i = 0; i < counts.size(); i++) {
            if (counts.get(i) instanceof Count.Messages of && of.what().equals(message)) {
                tallies.get(i).messages++;
            }
        }
    }

    /** One transition of a step, which may pass through several states. */
    void moves(Member member, MachineEffect.Moved moved, long nowNanos) {
        TransitionModel transition = moved.transition();
        int to = moved.branch().to();
        if (to != transition.from()) {
            List<StateModel> states = member.machine.model().states();
            leaves(member, states.get(transition.from()).name(), nowNanos);
            member.sinceNanos = nowNanos;
            arrives(member, states.get(to).name(), nowNanos);
        }
    }

    private void arrives(Member member, String state, long nowNanos) {
        for (int i = 0; i < counts.size(); i++) {
            if (counts.get(i) instanceof Count.Arrivals of && of.concerns(member, state)) {
                tallies.get(i).after.add(nowNanos - member.session.begunNanos);
            }
        }
    }

    /** @param state that the machine was in until now, if it had started */
    void leaves(Member member, String state, long nowNanos) {
        if (!member.hasStarted) {
            return;
        }
        for (int i = 0; i < counts.size(); i++) {
            if (counts.get(i) instanceof Count.Arrivals of && of.concerns(member, state)) {
                tallies.get(i).stays.add((nowNanos - member.sinceNanos) / 1e9);
            }
        }
    }

    /** A machine stays as it is: its session has ended, or the run has. */
    private void remains(Member member, long nowNanos) {
        leaves(member, member.configuration.state().name(), nowNanos);
        for (int i = 0; i < counts.size(); i++) {
            if (counts.get(i) instanceof Count.Variable of && of.role().equals(member.role())) {
                // By name, since what a liar runs may keep it at another place.
                Value value = member.configuration.variable(of.variable());
                if (value instanceof Value.Int number) {
                    tallies.get(i).values.add(of.isDuration() ? number.value() / 1e3 : number.value());
                } else if (value instanceof Value.Fixed number) {
                    tallies.get(i).values.add(number.micros() / 1e6);
                }
            }
        }
    }

    /**
     * What was counted, once the run has ended.
     *
     * @param open sessions that have not
     */
    List<Observation> observations(Collection<Session> open, long nowNanos) {
        open.forEach(session -> session.members.forEach(member -> remains(member, nowNanos)));
        List<Observation> all = new ArrayList<>();
        all.add(Observation.count("protocol.sessions", "sessions started", sessions));
        all.add(Observation.share("protocol.ended", "share of the sessions that ended", share(lengths.count())));
        all.add(new Observation("protocol.length", "mean length of sessions that ended", "s", lengths.meanNanos() / 1e9)
                .ofFinished(lengths.count(), sessions));
        all.add(new Observation(
                        "protocol.length_p99",
                        "99th percentile of the length of sessions",
                        "s",
                        lengths.quantileNanos(0.99) / 1e9)
                .ofFinished(lengths.count(), sessions));
        all.add(new Observation("protocol.messages", "messages per session", "", share(sent)));
        all.add(Observation.count("protocol.missed_calls", "calls that found their node down", missed));
        for (int i = 0; i < counts.size(); i++) {
            add(all, counts.get(i), tallies.get(i));
        }
        return all;
    }

    private double share(long count) {
        return sessions == 0 ? Double.NaN : (double) count / sessions;
    }

    private static void add(List<Observation> all, Count count, Tallies of) {
        String name = "protocol." + count.name();
        if (count instanceof Count.Messages) {
            all.add(Observation.count(name, "messages " + count.what(), of.messages));
        } else if (count instanceof Count.Variable variable) {
            all.add(new Observation(
                    name, "mean " + count.what() + " at the end", variable.isDuration() ? "s" : "", mean(of.values)));
        } else if (count instanceof Count.Arrivals state) {
            all.add(Observation.count(name, "state machines that entered " + count.what(), of.after.count()));
            all.add(new Observation(
                    name + "_after",
                    "mean time from session start to " + count.what(),
                    "s",
                    of.after.meanNanos() / 1e9));
            if (!state.isLast()) {
                all.add(new Observation(name + "_stay", "mean time in " + count.what(), "s", mean(of.stays)));
                all.add(new Observation(
                        name + "_stay_max",
                        "longest time in " + count.what(),
                        "s",
                        of.stays.count() == 0 ? Double.NaN : of.stays.maximum()));
            }
        }
    }

    private static double mean(Tally tally) {
        return tally.count() == 0 ? Double.NaN : tally.mean();
    }
}
