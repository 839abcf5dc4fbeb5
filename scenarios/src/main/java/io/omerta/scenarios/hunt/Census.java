package io.omerta.scenarios.hunt;

import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.ChosenFault.Step;
import io.omerta.sim.network.fault.Triggers;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which messages and steps the runs of a search have had, and how many. That sets the rates of faults in the next run, whose seed
 * is new. What happens only under faults, such as a change of leader, becomes a target once any run has shown it.
 */
final class Census implements Triggers.Observer {
    private static final int NAMES_MAX = 100;
    private static final int ACTORS = 256;
    private static final int MANY_CRASHES = 5;

    /** Messages of one type, or steps of one kind and name. The name "" stands for all of the kind. */
    static final class Tally {
        final Step step;
        final String name;
        private long count;
        private int runs;
        private int lastRun = -1;
        private int aimedAt;

        /** Whether a message of this type has made its receiver write. The order of such messages matters most. */
        private boolean isWritten;

        Tally(Step step, String name) {
            this.step = step;
            this.name = name;
        }

        private double turns() {
            return isWritten ? aimedAt / 3.0 : aimedAt;
        }

        /** In a run that has any. */
        double mean() {
            return Math.max(1, (double) count / Math.max(1, runs));
        }
    }

    private final int servers;
    private final RandomStream stream;
    private final Map<String, Tally> messages = new LinkedHashMap<>();
    private final Map<Step, Map<String, Tally>> steps = new LinkedHashMap<>();

    /** A uniform sample of the senders of all messages. */
    private final int[] actors = new int[ACTORS];

    // By node: its crashes in this run, and the runs with many that had a result and that had none.
    private final Map<Integer, Integer> crashes = new TreeMap<>();
    private final Map<Integer, Integer> survived = new TreeMap<>();
    private final Map<Integer, Integer> spoilt = new TreeMap<>();

    /** The type of the message that is being handled. */
    private @Nullable Tally cause;

    private int lastNode;
    private int sent;
    private int run;

    /** @param servers steps of the nodes from this number on are left out */
    Census(int servers, RandomStream stream) {
        this.servers = servers;
        this.stream = stream;
    }

    void endRun(boolean hasResult) {
        crashes.forEach((node, count) -> {
            if (count >= MANY_CRASHES) {
                (hasResult ? survived : spoilt).merge(node, 1, Integer::sum);
            }
        });
        crashes.clear();
        run++;
    }

    /**
     * Whether to let a node crash often in the next run. Seldom, if such runs have come to no result: they cost the most. A model's own
     * client, for example, leaves an operation open at each crash, until its checker cannot cope.
     */
    boolean drawMayCrashOften(int node) {
        int good = 1 + survived.getOrDefault(node, 0);
        int bad = spoilt.getOrDefault(node, 0);
        return bad == 0 || stream.nextBernoulli(good / (good + 4.0 * bad * bad));
    }

    @Override
    public void onStrike(int number, ChosenFault fault, long delayNanos) {
        if (fault instanceof ChosenFault.CrashAfter) {
            crashes.merge(lastNode, 1, Integer::sum);
        }
    }

    @Override
    public void onArrival(int from, int to, String type, long sentNanos) {
        // A late request is only a later one, and a late reply only lets a checker allow more.
        if (from < servers && to < servers) {
            count(messages, Step.RECEIVE, type);
        }
    }

    @Override
    public void onStep(int node, Step step, String name) {
        if (step == Step.WRITE && cause != null && node == lastNode) {
            cause.isWritten = true;
        } else if (step == Step.RECEIVE || step == Step.TIMER) {
            cause = step == Step.RECEIVE ? messages.get(name) : null;
        }
        lastNode = node;
        if (node >= servers) {
            return;
        }
        // A key with a number in it is data, and may differ from seed to seed.
        boolean isData = step == Step.WRITE && name.chars().anyMatch(Character::isDigit);
        count(steps.computeIfAbsent(step, any -> new LinkedHashMap<>()), step, isData ? "" : name);
        if (step == Step.SEND && sent < Integer.MAX_VALUE) {
            int place = sent < ACTORS ? sent : stream.nextInt(sent + 1);
            sent++;
            if (place < ACTORS) {
                actors[place] = node;
            }
        }
    }

    private void count(Map<String, Tally> tallies, Step step, String name) {
        add(tallies.computeIfAbsent("", all -> new Tally(step, "")));
        if (!name.isEmpty() && (tallies.size() <= NAMES_MAX || tallies.containsKey(name))) {
            add(tallies.computeIfAbsent(name, own -> new Tally(step, own)));
        }
    }

    private void add(Tally tally) {
        tally.count++;
        tally.runs += tally.lastRun == run ? 0 : 1;
        tally.lastRun = run;
    }

    Tally allMessages() {
        return messages.getOrDefault("", new Tally(Step.RECEIVE, ""));
    }

    Tally all(Step step) {
        Map<String, Tally> tallies = steps.get(step);
        return tallies == null ? new Tally(step, "") : tallies.getOrDefault("", new Tally(step, ""));
    }

    /** Whether servers send each other any. */
    boolean hasMessages() {
        return !messages.isEmpty();
    }

    boolean has(Step step) {
        return steps.containsKey(step);
    }

    /** Types of message, whatever their number: one election must not be drowned by a thousand heartbeats. */
    Tally drawMessage() {
        return draw(new ArrayList<>(messages.values()), allMessages());
    }

    /** The same for steps. */
    Tally drawStep() {
        List<Tally> all = new ArrayList<>();
        steps.values().forEach(tallies -> all.addAll(tallies.values()));
        return draw(all, all(Step.RECEIVE));
    }

    /** The same for the keys that nodes write. */
    Tally drawWrite() {
        return draw(
                new ArrayList<>(steps.getOrDefault(Step.WRITE, new TreeMap<>()).values()), all(Step.WRITE));
    }

    /** Of two, the one that was aimed at less, so that none waits long for its turn. */
    private Tally draw(List<Tally> tallies, Tally otherwise) {
        tallies.removeIf(tally -> tally.name.isEmpty());
        if (tallies.isEmpty()) {
            return otherwise;
        }
        tallies.addAll(tallies.stream().filter(tally -> tally.isWritten).toList());
        Tally one = tallies.get(stream.nextInt(tallies.size()));
        Tally other = tallies.get(stream.nextInt(tallies.size()));
        Tally chosen = other.turns() < one.turns() ? other : one;
        chosen.aimedAt++;
        return chosen;
    }

    /** A server, by how much it sends: mostly a leader, if there is one. */
    int drawActor() {
        return sent == 0 ? stream.nextInt(servers) : actors[stream.nextInt(Math.min(sent, ACTORS))];
    }
}
