package io.omerta.sim.network.kademlia;

import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Chart;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.Tally;
import io.omerta.sim.study.CountPanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationModel;
import io.omerta.sim.study.Undone;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Iterative lookups of random nodes by random nodes. A lookup ends when the node that it looks for has answered. */
final class KademliaModel implements ReplicationModel, NodeLifecycle {
    private static final int HEADER_BYTES = 40;
    private static final int CONTACT_BYTES = 26;
    private static final int MOST_HOPS = 12;

    private final KademliaSpec spec;
    private final Network network;
    private final Contacts contacts;
    private final boolean[] silent;
    private final RandomStream draws;
    private final List<Lookup> lookups = new ArrayList<>();
    private final Set<Lookup> open = new LinkedHashSet<>();
    private final int request;
    private final int answer;
    private final int timeout;
    private final Tally hops = new Tally();
    private final Tally seconds = new Tally();
    private final Tally messages = new Tally();
    private final double[] byHops = new double[MOST_HOPS + 1];
    private int ended;
    private int found;

    KademliaModel(KademliaSpec spec, Network network, RandomStreams streams) {
        this.spec = spec;
        this.network = network;
        network.promiseNoOwnFaults();
        this.draws = streams.stream("kademlia.lookup");
        this.contacts = new Contacts(
                network.nodes(), spec.bucket(), streams.stream("kademlia.id"), streams.stream("kademlia.contact"));
        RandomStream silence = streams.stream("kademlia.silent");
        this.silent = new boolean[network.nodes()];
        for (int node = 0; node < silent.length; node++) {
            silent[node] = silence.nextBernoulli(spec.silent());
        }
        // The payload is the number of the lookup.
        this.request = network.messageKind("find node", this::asked);
        this.answer = network.messageKind("nodes", this::answered);
        this.timeout = network.timerKind("no answer", (node, payload) -> missed((int) payload, (int) (payload >>> 32)));
    }

    @Override
    public void start() {
        network.addLifecycle(this);
        scheduleNext();
    }

    private void scheduleNext() {
        if (lookups.size() < spec.lookups()) {
            long gap = (long) (draws.nextExponential() * spec.intervalNanos());
            network.kernel().scheduleControl(network.kernel().now() + gap, "lookup", this::begin);
        }
    }

    private void begin() {
        int target = any(-1, network::isUp);
        int origin = any(target, network::isAwake);
        Lookup lookup = new Lookup(origin, target, network.kernel().now(), contacts, spec.bucket());
        lookups.add(lookup);
        open.add(lookup);
        if (network.isAwake(origin)) { // else nobody is, and the lookup fails for want of someone to ask
            lookup.hear(contacts.closest(origin, target, spec.bucket()), 0);
        }
        goOn(lookup, lookups.size() - 1);
        scheduleNext();
    }

    /** A random node that is fit, if there is one but for another. */
    private int any(int except, IntPredicate fit) {
        int node = draws.nextInt(network.nodes());
        for (int tries = 0; tries < 1000 && (node == except || !fit.test(node)); tries++) {
            node = draws.nextInt(network.nodes());
        }
        return node == except ? (node + 1) % network.nodes() : node;
    }

    /** Its lookups are gone with it. */
    @Override
    public void onCrash(int node, boolean durableStateLost) {
        open.stream().filter(lookup -> lookup.origin == node).toList().forEach(lookup -> end(lookup, -1));
    }

    private void goOn(Lookup lookup, int number) {
        Lookup.Candidate next = lookup.next();
        while (next != null && lookup.underWay < spec.parallel()) {
            next.asked = true;
            lookup.asked++;
            lookup.underWay++;
            network.send(lookup.origin, next.node, request, HEADER_BYTES, number, null);
            network.startTimer(lookup.origin, timeout, spec.timeoutNanos(), (long) next.node << 32 | number);
            next = lookup.next();
        }
        if (lookup.underWay == 0) {
            end(lookup, -1);
        }
    }

    private void asked(int to, int from, long number, int size, @Nullable Object body) {
        if (!silent[to]) {
            int[] nearest = contacts.closest(to, lookups.get((int) number).target, spec.bucket());
            network.send(to, from, answer, HEADER_BYTES + CONTACT_BYTES * nearest.length, number, nearest);
        }
    }

    private void answered(int to, int from, long number, int size, @Nullable Object body) {
        Lookup lookup = lookups.get((int) number);
        Lookup.Candidate candidate = lookup.of(from);
        if (lookup.done || candidate.silent || candidate.answered || body == null) {
            return; // too late, or a copy
        }
        candidate.answered = true;
        lookup.underWay--;
        if (from == lookup.target) {
            end(lookup, candidate.hops);
        } else {
            lookup.hear((int[]) body, candidate.hops);
            goOn(lookup, (int) number);
        }
    }

    private void missed(int number, int node) {
        Lookup lookup = lookups.get(number);
        Lookup.Candidate candidate = lookup.of(node);
        if (!lookup.done && !candidate.answered) {
            candidate.silent = true;
            lookup.underWay--;
            goOn(lookup, number);
        }
    }

    /** @param over hops to the target, or -1 if it was not found */
    private void end(Lookup lookup, int over) {
        lookup.done = true;
        open.remove(lookup);
        ended++;
        messages.add(lookup.asked);
        if (over >= 0) {
            found++;
            hops.add(over);
            byHops[Math.min(over, MOST_HOPS)]++;
            seconds.add((network.kernel().now() - lookup.begun) / 1e9);
        }
        if (finished()) {
            network.kernel().stop(); // faults may go on for ever
        }
    }

    @Override
    public boolean finished() {
        return ended == spec.lookups();
    }

    @Override
    public String undone() {
        return Undone.of(ended, spec.lookups(), "lookups");
    }

    @Override
    public List<Observation> observations() {
        return List.of(
                Observation.share(
                        "kademlia.found",
                        "lookups that found their node",
                        ended == 0 ? Double.NaN : (double) found / ended),
                new Observation("kademlia.hops", "mean hops to the node", "", hops.mean()),
                new Observation(
                        "kademlia.hops_theory",
                        "mean hops on the random graph of Cai and Devroye (2013), asking one node at a time",
                        "",
                        ended == 0 ? Double.NaN : HopTheory.hops(network.nodes(), spec.bucket())),
                new Observation("kademlia.requests", "requests per lookup", "", messages.mean()),
                new Observation("kademlia.time", "mean time of a lookup", "s", seconds.mean())
                        .ofFinished(found, lookups.size()));
    }

    @Override
    public List<Panel> panels() {
        String[] names = new String[byHops.length];
        Arrays.setAll(names, i -> i == MOST_HOPS ? i + " or more" : String.valueOf(i));
        return List.of(new CountPanel(
                "kademlia-hops",
                "Hops of lookups",
                "Hops until a lookup learned of its target; mean over replications.",
                "hops",
                Chart.Axis.linear("lookups", ""),
                List.of(names),
                "lookups",
                byHops));
    }
}
