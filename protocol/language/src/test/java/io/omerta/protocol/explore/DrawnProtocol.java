package io.omerta.protocol.explore;

import io.omerta.protocol.explore.setup.Faults;
import io.omerta.protocol.explore.setup.Setup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A small protocol of three roles and a way to explore it, drawn by lot. Each machine folds what happens to it into the number
 * {@code n}, so that orders of events can be told apart. Only transitions to a later state send, so that most have few runs.
 */
final class DrawnProtocol {
    private static final List<String> ROLES = List.of("A", "B", "C");
    private static final int LAST_STATE = 3;
    private static final int NUMBERS = 5;
    private static final String LISTS = "all_a list<peer_id>  all_b list<peer_id>  all_c list<peer_id>";

    /** In these texts # stands for a number. */
    private static final List<String> GUARDS = List.of(
            "n == #",
            "n != #",
            "n < #",
            "luck(n)",
            "LENGTH(heard) > 1",
            "NOW() - since >= SHORT",
            "NOW() - since >= LONG",
            "NOW() - since > SHORT and luck(#)",
            "last != peer_id",
            "CONTAINS(heard, last)",
            "heard == all_b or heard == all_c",
            "HASH(heard, n) == HASH(all_b, #)",
            "CONTAINS(TAKE(heard + all_b, 1), last)",
            "FIND(all_c + heard, p => p != peer_id) == last",
            "REDUCE(heard, 0, sum => p => 2 * sum + (IF p == last THEN 1 ELSE 0)) == 1",
            "SORT(all_b + [last])[0] == last",
            "KEYS(PUT(PUT({}, last, 1), peer_id, 2))[0] == last",
            "SEEDED_SAMPLE(HASH(last), [last, peer_id], 1)[0] == last",
            "CHAIN_CONTAINS(CHAIN_SEGMENT(chain, HASH(#)), HASH(n))",
            "READ(last, \"trust\") == null",
            "HASH(RANDOM_BYTES(8)) != HASH(last) and n < #");

    private static final List<String> GUARDS_OF_MESSAGES = List.of(
            "message.n != n",
            "message.n < #",
            "message.sender != last",
            "not CONTAINS(heard, message.sender)",
            "message.who == message.sender");

    private record Kind(String name, String from, String to) {}

    private final SplittableRandom random;

    /** One in so many places has a timer, a guard or a deferral: protocols differ in that, too. */
    private final int timerOdds;

    private final int guardOdds;
    private final int deferralOdds;
    private final int candidateOdds;
    private final List<String> guards;
    private final List<Kind> kinds;
    private final Map<String, Integer> instances = new LinkedHashMap<>();
    private final List<String> calls = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    private final Faults faults;

    DrawnProtocol(SplittableRandom random) {
        this.random = random;
        timerOdds = of(List.of(2, 4, 8));
        guardOdds = of(List.of(2, 3, 8));
        deferralOdds = of(List.of(2, 4, 16));
        candidateOdds = of(List.of(7, 10, 16));
        guards = Stream.generate(() -> of(GUARDS)).limit(3).toList();
        kinds = List.of(
                new Kind("M0", "A", "B"),
                new Kind("M1", "A", "C"),
                new Kind("M2", "B", of(ROLES)),
                new Kind("M3", of(ROLES), of(ROLES)),
                new Kind("M4", of(ROLES), of(ROLES)));
        faults = new Faults(oneIn(4) ? 1 : 0, oneIn(4) ? 1 : 0, oneIn(4) ? 1 : 0, oneIn(6) ? 1 : 0);
        line("transaction 90 \"Drawn\"");
        line("parameters ( SHORT = 2 seconds  LONG = 5 seconds  DEADLINE = 6 seconds )");
        line("native function luck(n uint) -> bool \"omerta.test\"");
        for (Kind kind : kinds) {
            line("message %s from %s to [%s] ( who peer_id  n uint  %s )"
                    .formatted(kind.name(), kind.from(), kind.to(), LISTS));
        }
        ROLES.forEach(role -> instances.put(role, oneIn(role.equals("A") ? 5 : 2) ? 2 : 1));
        ROLES.forEach(this::actor);
    }

    Faults faults() {
        return faults;
    }

    /** With clocks, channels and liars drawn anew. */
    Setup setup(String properties) {
        return Protocols.setup(text + properties)
                .withInstances(instances)
                .withCalls(oneIn(6) ? List.of() : calls)
                .withTimers(of(List.of(Setup.Timers.values())))
                .withOrderedChannels(oneIn(3))
                .withByzantine(Protocols.counts(of(ROLES), faults.lies()));
    }

    /** One that some such protocols have, and others lack in a few of their runs. */
    String property() {
        String role = of(ROLES);
        String condition = of(List.of(
                "ALL(%s, x => not (%s))".formatted(role, atom(role)),
                "COUNT(%s, x => %s) != %d".formatted(role, atom(role), 1 + random.nextInt(2)),
                "not ANY(%s, x => ANY(%s, y => x.last == y.peer_id and y.n == #))".formatted(role, of(ROLES)),
                "not (%s and %s)".formatted(somebody(role), somebody(of(ROLES)))));
        return (oneIn(4) ? "eventually P within DEADLINE" : "invariant P") + " ( " + numbered(condition) + " )\n";
    }

    private String somebody(String role) {
        return "ANY(%s, x => %s)".formatted(role, atom(role));
    }

    private String atom(String role) {
        String state = "x.state == %s.S%d".formatted(role, random.nextInt(LAST_STATE + 1));
        return numbered(of(List.of(state, "x.n == #", state + " and x.n == #")));
    }

    private void actor(String role) {
        List<Kind> received =
                kinds.stream().filter(kind -> kind.to().equals(role)).toList();
        line("actor " + role + " (");
        line("    store ( n uint  last peer_id  since timestamp  heard list<peer_id>  " + LISTS
                + each(received, "  got_@ list<@>") + " )");
        line("    state NEW initial  state S0 idle  state S1 idle  state S2 %s  state S3 idle  state END terminal"
                .formatted(oneIn(8) ? "" : "idle"));
        line("    NEW -> S0 auto ( n = 0  last = peer_id  since = NOW()  heard = []  all_a = []  all_b = []  all_c = []"
                + each(received, "  got_@ = []") + " )");
        if (role.equals("A") || oneIn(4)) {
            trigger(role);
        }
        for (Kind kind : received) {
            if (oneIn(deferralOdds)) {
                line("    %s %s in [S%d]"
                        .formatted(of(List.of("ignore", "defer")), kind.name(), random.nextInt(LAST_STATE + 1)));
            }
        }
        // The checker wants a way into every state and out of it, though none is ever taken.
        line("    trigger uncalled() in [S0, S1, S2, S3]");
        for (int state = 0; state <= LAST_STATE; state++) {
            for (Kind kind : received) {
                onMessage(role, state, kind, state == 0 && kind.equals(received.get(0)) && !role.equals("A"));
            }
            if (state > 0 && state < LAST_STATE) {
                unprompted(role, state);
            }
            line("    S%d -> %s on uncalled when n == 9"
                    .formatted(state, state == LAST_STATE ? "END" : "S" + (state + 1)));
        }
        line(")");
    }

    private static String each(List<Kind> kinds, String pattern) {
        return kinds.stream().map(kind -> pattern.replace("@", kind.name())).collect(Collectors.joining());
    }

    private void trigger(String role) {
        int from = role.equals("A") ? 0 : random.nextInt(LAST_STATE);
        line("    trigger go(%s) in [S%d]".formatted(LISTS.replace("  ", ", "), from));
        line("    S%d -> S%d on go ( store all_a, all_b, all_c  %s  %s )"
                .formatted(from, from + 1, send(role, false), actions(role, false, true)));
        String lists = ROLES.stream()
                .map(other -> isAlone(other) ? "[" + other + "]" : other)
                .collect(Collectors.joining(", "));
        for (String member : isAlone(role) ? List.of(role) : List.of(role + "[1]", role + "[2]")) {
            calls.add(member + ".go(" + lists + ")");
        }
    }

    private boolean isAlone(String role) {
        return instances.getOrDefault(role, 1) == 1;
    }

    private void onMessage(String role, int state, Kind kind, boolean surely) {
        int lot = surely ? 0 : random.nextInt(candidateOdds);
        if (lot < 5) {
            boolean guarded = oneIn(guardOdds);
            String head = "on " + kind.name() + (guarded ? " when " + guard(true) : "");
            line("    S" + state + " -> " + branch(role, state, head)
                    + (guarded && oneIn(2) ? " else -> " + branch(role, state, "") : ""));
        } else if (lot == 6 && state == 0) {
            line(each(
                    List.of(kind),
                    "    S0 -> S0 on @ when LENGTH(got_@) < 3 ( store all_a, all_b, all_c  APPEND(got_@, message) )"));
            line(each(List.of(kind), "    S0 -> S1 auto when LENGTH(got_@) == 3"));
        } else if (lot <= 6 && state < LAST_STATE) {
            String clause = of(List.of("", "on message.n", "on message.n", "where message.n != 1"));
            String use = of(List.of("", "", "n = MOD(n + SUM(got_@, v => v.n), 5)", "last = got_@[0].who"));
            line(each(
                    List.of(kind),
                    "    S%d -> S%d collect @ from %s until %d by who %s into got_@ ( %s  %s )"
                            .formatted(
                                    state,
                                    later(state),
                                    all(kind.from()),
                                    1 + random.nextInt(2),
                                    clause,
                                    use,
                                    actions(role, false, true))));
        }
    }

    private void unprompted(String role, int state) {
        for (String timeout : List.of("SHORT", "LONG")) {
            if (oneIn(timerOdds)) {
                String guard = oneIn(guardOdds) ? "when " + guard(false) : "";
                line("    S%d -> S%d on timeout(%s) %s ( %s )"
                        .formatted(state, later(state), timeout, guard, actions(role, false, true)));
            }
        }
        if (oneIn(6)) {
            line("    S%d -> S%d auto when %s ( %s )"
                    .formatted(state, later(state), guard(false), actions(role, false, true)));
        }
    }

    private String branch(String role, int state, String head) {
        int to = state < LAST_STATE && !oneIn(4) ? later(state) : state - (state > 1 && oneIn(8) ? 1 : 0);
        return "S%d %s ( store all_a, all_b, all_c  %s )".formatted(to, head, actions(role, true, to > state));
    }

    private int later(int state) {
        return Math.min(LAST_STATE, state + (oneIn(4) ? 2 : 1));
    }

    private String guard(boolean message) {
        return numbered(of(message && oneIn(2) ? GUARDS_OF_MESSAGES : guards));
    }

    private String actions(String role, boolean message, boolean sends) {
        List<String> actions = new ArrayList<>();
        actions.add(numbered(
                oneIn(4)
                        ? "n = n"
                        : message && oneIn(2) ? "n = MOD(2 * n + # + message.n, 5)" : "n = MOD(2 * n + #, 5)"));
        if (oneIn(24)) {
            actions.add("last = IF LENGTH(heard) > 0 THEN heard[0] ELSE last");
        } else if (message && oneIn(3)) {
            actions.add(
                    oneIn(2)
                            ? "heard = DISTINCT(APPEND(heard, message.sender))"
                            : "last = message." + of(List.of("sender", "who")));
        } else if (oneIn(6)) {
            actions.add("since = NOW()");
        }
        for (int left = sends ? of(List.of(0, 1, 1, 1, 2)) : 0; left > 0; left--) {
            actions.add(send(role, message));
        }
        return String.join("  ", actions);
    }

    private String send(String role, boolean message) {
        List<Kind> sent =
                kinds.stream().filter(kind -> kind.from().equals(role)).toList();
        if (sent.isEmpty()) {
            return "";
        }
        Kind kind = of(sent);
        String payload = "%s { who %s }".formatted(kind.name(), oneIn(6) ? "last" : "peer_id");
        return oneIn(8)
                ? "SEND(%s, %s)".formatted(message ? "message.sender" : "last", payload)
                : "BROADCAST(%s, %s)".formatted(all(kind.to()), payload);
    }

    private static String all(String role) {
        return "all_" + role.toLowerCase(Locale.ROOT);
    }

    private String numbered(String pattern) {
        return pattern.replace("#", Integer.toString(random.nextInt(NUMBERS)));
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    private boolean oneIn(int odds) {
        return random.nextInt(odds) == 0;
    }

    private <T> T of(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
