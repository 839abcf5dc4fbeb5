package io.omerta.scenarios.builtin;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.scenarios.workload.Moves;
import io.omerta.scenarios.workload.ScenarioChange;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.schema.ChoiceSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** What the fuzzer tries in {@code sessions}: how the attacker's node behaves, what it says, and which sessions begin. */
final class SessionMoves implements Moves {
    private static final int LOCKS = 2;
    private static final int LIES = 6;
    private static final int CARRIED = 3;
    private static final int DRAWN = 200;

    /** Lies about money take no rare transitions, so that what is rare alone would lead away from them. */
    private static final int FRESH = 3;

    /** Several locks of one account have to be covered, and each to pay for more than an hour. */
    private static final List<String> AMOUNTS = List.of("1 cr", "15 cr", "15 cr", "25 cr", "60 cr");

    /** Minutes of sessions. An hour's price may be lost by the rules: what takes more has to go on for longer. */
    private static final List<Long> LENGTHS = List.of(80L, 140L);

    /** Minutes that a lock lasts beyond its session, and from then until what was paid counts everywhere. */
    private static final long LOCK_MINUTES = 10;

    private static final long COUNTED_MINUTES = 110;

    /** Between locks that begin together. */
    private static final String AND = " and ";

    private static final String ABSENCE = "workload.metered.away";

    /** What a choice of a length sets, in its order; the amount only if the scenario's would run out. */
    private static final List<String> TIMES =
            List.of("workload.session_duration", "workload.metered.lock_duration", "duration", "workload.amount");

    private static final String HIS = "HIS_NODE";

    /** What is done with one choice of a setting. */
    private enum Kind {
        NODE,
        BEHAVIOUR,
        LIE,
        LOCK,
        LENGTH,
        AWAY
    }

    /** @param choices as YAML; "" for nothing */
    private record Setting(Kind kind, List<String> choices) {}

    private final List<String> liars;
    private final List<Setting> settings = new ArrayList<>();

    /** @param busyNanos until when sessions begin by themselves */
    SessionMoves(SessionsSpec sessions, Context context, long busyNanos) {

        this.liars = context.controlled();
        List<String> nodes = context.nodes();
        RandomStreams streams = context.streams();
        boolean plansOnly = context.plansOnly();
        SessionProtocol protocol = sessions.protocol();
        // An owner has no say in what is paid: what its node sends is all that it can lie with.
        if (!liars.isEmpty()) {
            settings.add(new Setting(Kind.NODE, liars));

            add(
                    Kind.BEHAVIOUR,
                    Behaviour.OF_ANY_NODE.stream().map(ChoiceSchema::word).toList(),
                    1);

            for (int i = 0; i < LIES; i++) {
                add(Kind.LIE, MessageLies.in(protocol.transactions()), 2);
            }
            add(Kind.LIE, MessageLies.boasts(protocol.transactions()), 1);
            for (int i = 0; i < CARRIED; i++) {
                add(Kind.LIE, MessageLies.carried(protocol.transactions()), 0.5);
            }
        }
        RandomStream times = streams.stream("hunt.locks");
        for (int i = 0; i < LOCKS && !(plansOnly && liars.isEmpty()); i++) {
            List<String> locks = new ArrayList<>();
            for (int drawn = 0; drawn < DRAWN; drawn++) {
                String some = locks(nodes, busyNanos, liars.isEmpty(), times);
                locks.add(plansOnly ? some.replaceAll("consumer: [^,]+", "consumer: " + HIS) : some);
            }
            Collections.sort(locks);
            add(Kind.LOCK, locks, 0.5);
        }
        if (!plansOnly) {
            addLengths(sessions, busyNanos, context.wholeNanos());
            addAbsences(sessions, nodes, streams.stream("hunt.meters"));
        }
    }

    private void addLengths(SessionsSpec sessions, long busyNanos, long wholeNanos) {
        List<String> lengths = new ArrayList<>();
        for (long minutes : LENGTHS) {
            long whole = TimeUnit.NANOSECONDS.toMinutes(busyNanos) + 1 + minutes + LOCK_MINUTES + COUNTED_MINUTES;
            if (TimeUnit.MINUTES.toNanos(minutes) > sessions.sessionNanos()) {
                long credits = (minutes * sessions.arrivals().hourlyRateMicros() + 59_999_999) / 60_000_000;
                boolean runsOut = 60 * sessions.arrivals().amountMicros()
                        < minutes * sessions.arrivals().hourlyRateMicros();
                lengths.add(String.join(
                                AND,
                                minutes + " min",
                                (minutes + LOCK_MINUTES) + " min",
                                Math.max(whole, TimeUnit.NANOSECONDS.toMinutes(wholeNanos) + 1) + " min")
                        + (runsOut ? AND + credits + " cr" : ""));
            }
        }
        if (!lengths.isEmpty()) {
            add(Kind.LENGTH, lengths, 0.5);
        }
    }

    /** Consumers leave their sessions to five meters, unless the scenario says when they do. */
    private void addAbsences(SessionsSpec sessions, List<String> nodes, RandomStream stream) {
        if (nodes.size() < MoneyLock.CABAL || sessions.metered().absence() != null) {
            return;
        }
        List<String> absences = new ArrayList<>();
        for (int drawn = 0; drawn < DRAWN; drawn++) {
            Set<String> meters = new TreeSet<>();
            while (meters.size() < MoneyLock.CABAL) {
                meters.add(nodes.get(stream.nextInt(nodes.size())));
            }
            absences.add("{meters: " + meters + ", after: " + (1 + stream.nextInt(10)) + " min, limit: "
                    + AMOUNTS.get(stream.nextInt(AMOUNTS.size())) + "}");
        }
        add(Kind.AWAY, absences, 2);
    }

    private void add(Kind kind, List<String> choices, double nothing) {
        settings.add(new Setting(kind, Moves.optional(choices, nothing)));
    }

    /** One to three sessions of one consumer at once: funds that are promised twice are promised at the same time. */
    private static String locks(List<String> nodes, long busyNanos, boolean hasLiars, RandomStream stream) {
        String consumer = hasLiars || stream.nextBoolean() ? nodes.get(stream.nextInt(nodes.size())) : HIS;
        String amount = AMOUNTS.get(stream.nextInt(AMOUNTS.size()));
        long atSeconds = (long) (stream.nextDouble() * TimeUnit.NANOSECONDS.toSeconds(busyNanos));
        List<String> locks = new ArrayList<>();
        // What one provider may lose is bounded for all of its sessions together.
        boolean isOneProvider = stream.nextBoolean();
        String provider = "";
        for (int count = 1 + stream.nextInt(3); count > 0; count--) {
            if (provider.isEmpty() || !isOneProvider) {
                boolean isHis = !hasLiars && !consumer.equals(HIS) && stream.nextBoolean();
                provider = isHis ? HIS : nodes.get(stream.nextInt(nodes.size()));
            }
            locks.add("{at: " + atSeconds + " s, consumer: " + consumer + ", provider: " + provider + ", amount: "
                    + amount + "}");
        }
        return String.join(AND, locks);
    }

    @Override
    public List<List<String>> choices() {
        return settings.stream().map(Setting::choices).toList();
    }

    @Override
    public int freshRuns() {
        return FRESH;
    }

    @Override
    public List<ScenarioChange> changes(List<String> chosen) {
        List<ScenarioChange> changes = new ArrayList<>();
        String node = "";
        String behaviour = "";
        List<String> lies = new ArrayList<>();

        for (int i = 0; i < settings.size(); i++) {
            String choice = chosen.get(i);
            if (choice.isEmpty()) {
                continue;
            }
            switch (settings.get(i).kind()) {
                case NODE -> node = choice;
                case BEHAVIOUR -> behaviour = choice;
                case LIE -> lies.add(choice);

                case AWAY -> changes.add(ScenarioChange.set(ABSENCE, choice));
                case LENGTH -> {
                    String[] times = choice.split(AND);
                    for (int time = 0; time < times.length; time++) {
                        changes.add(ScenarioChange.set(TIMES.get(time), times[time]));
                    }
                }
                case LOCK -> Stream.of(choice.replace(HIS, node).split(AND))
                        .filter(SessionMoves::hasTwoNodes)
                        .forEach(lock -> changes.add(ScenarioChange.add(SessionAttacker.LOCKS, lock)));
            }
        }
        if (!behaviour.isEmpty()) {
            changes.add(ScenarioChange.add(
                    SessionAttacker.FAULTY, "{nodes: [" + node + "], behaviour: " + behaviour + "}"));
        } else if (!lies.isEmpty()) {
            changes.add(ScenarioChange.add(SessionAttacker.MEMBERS, agent(node, lies)));
        }
        return changes;
    }

    private static boolean hasTwoNodes(String lock) {
        return !lock.matches(".*consumer: ([^,]+), provider: \\1,.*");
    }

    private static String agent(String node, List<String> lies) {
        return "{name: adversary, nodes: [" + node
                + "], decides: {type: honest, sessions: 0}, may: {answers: []}, turns: {count: 0}, fallback: wait, departures: ["
                + String.join(", ", lies) + "]}";
    }
}
