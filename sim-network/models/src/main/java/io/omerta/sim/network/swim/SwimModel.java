package io.omerta.sim.network.swim;

import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.swim.View.Update;
import io.omerta.sim.network.swim.View.Word;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.Tally;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationModel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Each member probes a random other in each period, at first itself, then through helpers. */
final class SwimModel implements ReplicationModel, NodeLifecycle {
    private static final int HEADER_BYTES = 40;
    private static final int UPDATE_BYTES = 10;

    private final SwimSpec spec;
    private final Network network;
    private final RandomStream[] streams;
    private final View[] views;
    private final int[] probed;
    private final boolean[] answered;
    private final long[] periods;
    private final long[] downSince;
    private final boolean[] firstProbe;
    private final int[] told;

    /** With which each member has last joined: what is said of an earlier one is of a member that is no more. */
    private final int[] firstIncarnation;

    private final int ping;
    private final int help;
    private final int ack;
    private final int period;
    private final int timeout;
    private final int suspicion;
    private final Tally probes = new Tally();
    private final Tally detections = new Tally();
    private final Tally spread = new Tally();
    private long errors;
    private long failures;

    /** Members that were up and had not heard of a failure when it was over, summed over failures. */
    private long neverTold;

    SwimModel(SwimSpec spec, Network network, RandomStreams streams) {
        int nodes = network.nodes();
        this.spec = spec;
        this.network = network;
        network.promiseNoOwnFaults();
        this.streams = streams.streams("swim", nodes);
        this.views = new View[nodes];
        Arrays.setAll(views, node -> new View(nodes));
        this.probed = new int[nodes];
        this.answered = new boolean[nodes];
        this.periods = new long[nodes];
        this.downSince = new long[nodes];
        Arrays.fill(downSince, -1);
        this.firstProbe = new boolean[nodes];
        this.told = new int[nodes];
        this.firstIncarnation = new int[nodes];
        // Payloads: who wants to know << 32 | of whom.
        this.ping = network.messageKind("ping", this::pinged);
        this.help = network.messageKind("ping-req", this::askedForHelp);
        this.ack = network.messageKind("ack", this::acknowledged);
        this.period = network.timerKind("period", (node, unused) -> newPeriod(node));
        this.timeout = network.timerKind("timeout", this::askForHelp);
        this.suspicion = network.timerKind("suspicion", this::condemn);
        network.addLifecycle(this);
    }

    @Override
    public void start() {
        for (int node = 0; node < network.nodes(); node++) {
            network.startTimer(node, period, (long) (streams[node].nextDouble() * spec.periodNanos()), 0);
        }
    }

    private void newPeriod(int node) {
        network.startTimer(node, period, spec.periodNanos(), 0);
        if (periods[node]++ > 0 && !answered[node]) {
            int silent = probed[node];
            Word word = spec.suspicionPeriods() > 0 ? Word.SUSPECT : Word.FAILED;
            learn(node, new Update(silent, word, views[node].incarnation(silent)));
        }
        int member = other(node);
        answered[node] = member < 0;
        if (member >= 0) {
            probed[node] = member;
            noteProbe(member);
            send(node, member, ping, (long) node << 32 | member);
            network.startTimer(node, timeout, spec.timeoutNanos(), periods[node]);
        }
    }

    /** The first probe after a crash: the paper counts the periods until then, whole ones. */
    private void noteProbe(int member) {
        if (downSince[member] >= 0 && !firstProbe[member]) {
            firstProbe[member] = true;
            probes.add(Math.ceil((double) (network.kernel().now() - downSince[member]) / spec.periodNanos()));
        }
    }

    /** A random member that is not known to have failed, or -1 if there is none. */
    private int other(int node) {
        for (int tries = 0; tries < 20 * network.nodes(); tries++) {
            int member = streams[node].nextInt(network.nodes());
            if (member != node && views[node].word(member) != Word.FAILED) {
                return member;
            }
        }
        return -1;
    }

    private void askForHelp(int node, long inPeriod) {
        for (int i = 0; !answered[node] && periods[node] == inPeriod && i < spec.helpers(); i++) {
            int helper = other(node);
            if (helper >= 0 && helper != probed[node]) {
                send(node, helper, help, (long) node << 32 | probed[node]);
            }
        }
    }

    private void askedForHelp(int to, int from, long payload, int size, @Nullable Object body) {
        hear(to, body);
        send(to, (int) payload, ping, payload);
    }

    private void pinged(int to, int from, long payload, int size, @Nullable Object body) {
        hear(to, body);
        send(to, from, ack, payload);
    }

    private void acknowledged(int to, int from, long payload, int size, @Nullable Object body) {
        hear(to, body);
        int asker = (int) (payload >>> 32);
        if (asker != to) {
            send(to, asker, ack, payload);
        } else if (probed[to] == (int) payload) {
            answered[to] = true;
        }
    }

    private void send(int from, int to, int kind, long payload) {
        Update[] carried = views[from].next(spec.updates());
        network.send(from, to, kind, HEADER_BYTES + UPDATE_BYTES * carried.length, payload, carried);
    }

    private void hear(int node, @Nullable Object body) {
        for (Update update : body == null ? new Update[0] : (Update[]) body) {
            learn(node, update);
        }
    }

    private void learn(int node, Update update) {
        int member = update.member();
        if (update.incarnation() < firstIncarnation[member]) {
            return;
        }
        if (member == node) {
            if (update.word() == Word.SUSPECT && update.incarnation() >= views[node].incarnation(node)) {
                views[node].learn(new Update(node, Word.ALIVE, update.incarnation() + 1));
            }
        } else if (views[node].learn(update)) {
            if (update.word() == Word.SUSPECT) {
                network.startTimer(
                        node,
                        suspicion,
                        spec.suspicionPeriods() * spec.periodNanos(),
                        (long) update.incarnation() << 32 | member);
            } else if (update.word() == Word.FAILED) {
                noteFailure(member);
            }
        }
    }

    private void condemn(int node, long payload) {
        int member = (int) payload;
        if (views[node].word(member) == Word.SUSPECT && views[node].incarnation(member) == (int) (payload >>> 32)) {
            learn(node, new Update(member, Word.FAILED, views[node].incarnation(member)));
        }
    }

    private void noteFailure(int member) {
        if (downSince[member] < 0) {
            errors++;
            return;
        }
        double seconds = (network.kernel().now() - downSince[member]) / 1e9;
        if (told[member]++ == 0) {
            detections.add(seconds);
        }
        spread.add(seconds);
    }

    @Override
    public void onCrash(int node, boolean durableStateLost) {
        if (downSince[node] >= 0) {
            return; // it has lost its disk while it was down
        }
        downSince[node] = network.kernel().now();
        failures++;
        firstProbe[node] = false;
        told[node] = 0;
    }

    /** Who restarts joins as a new member: others know it again at once, as if an introducer had told them. */
    @Override
    public void onRestart(int node) {
        neverTold += unaware(node);
        downSince[node] = -1;
        firstIncarnation[node] = views[node].incarnation(node) + 1;
        for (int other = 0; other < views.length; other++) {
            views[other].admit(node, firstIncarnation[node]);
            answered[other] |= probed[other] == node; // the silence of the one before is not held against it
        }
        periods[node] = 0;
        network.startTimer(node, period, (long) (streams[node].nextDouble() * spec.periodNanos()), 0);
    }

    /** How many of those that are up do not know that a member is down. */
    private long unaware(int member) {
        return downSince[member] < 0
                ? 0
                : IntStream.range(0, views.length)
                        .filter(node -> downSince[node] < 0 && views[node].word(member) != Word.FAILED)
                        .count();
    }

    @Override
    public boolean finished() {
        return false;
    }

    @Override
    public List<Observation> observations() {
        double others = network.nodes() - 1.0;
        long untold = neverTold
                + IntStream.range(0, views.length).mapToLong(this::unaware).sum();
        return List.of(
                new Observation(
                                "swim.first_probe",
                                "whole periods until a failed member is first probed",
                                "",
                                probes.mean())
                        .ofFinished(probes.count(), failures),
                new Observation(
                        "swim.first_probe_theory",
                        "periods until the first probe by Das et al. (2002): e / (e - 1) in large groups",
                        "",
                        1 / (1 - StrictMath.pow(1 - 1 / others, others))),
                new Observation(
                                "swim.detection",
                                "time until the first member knows of a failure",
                                "s",
                                detections.mean())
                        .ofFinished(detections.count(), failures),
                new Observation("swim.spread", "mean time until a member knows of a failure", "s", spread.mean())
                        .ofFinished(spread.count(), spread.count() + untold),
                Observation.count("swim.errors", "false failure reports, counted per observer", errors));
    }

    @Override
    public List<Panel> panels() {
        return List.of();
    }
}
