package io.omerta.sim.network.gossipsub;

import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.gossipsub.RecentMessages.Seen;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.workload.Audience;
import io.omerta.sim.network.workload.Initiators;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Chart;
import io.omerta.sim.stats.DelayHistogram;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.Tally;
import io.omerta.sim.study.CountPanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationModel;
import io.omerta.sim.study.Undone;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Nodes that keep their meshes at each heartbeat, and pass messages on in them. */
final class GossipSubModel implements ReplicationModel, NodeLifecycle {
    private static final int CONTROL_BYTES = 40;
    private static final int ID_BYTES = 40;
    private static final int HISTORY_GOSSIPED = 3;
    private static final int MOST_HOPS = 14;

    private final GossipSubSpec spec;
    private final Network network;
    private final Overlay overlay;
    private final Peers[] peers;
    private final RecentMessages recent;
    private final Initiators publishers;
    private final RandomStream[] streams;
    private final RandomStream publishing;
    private final boolean[] withholds;
    private final List<Message> messages = new ArrayList<>();
    private final Audience audience;
    private final int data;
    private final int graft;
    private final int prune;
    private final int have;
    private final int want;
    private final int heartbeat;
    private final Tally hops = new Tally();
    private final DelayHistogram delays = new DelayHistogram();
    private final double[] byHops = new double[MOST_HOPS + 1];
    private long duplicates;
    private long repaired;
    private long received;

    /** Messages that have had their time to spread, which are the first ones. */
    private int aged;

    private boolean finished;

    /** A message, and who has it. */
    private static final class Message {
        final long published;
        final BitSet holders = new BitSet();

        Message(long published) {
            this.published = published;
        }
    }

    GossipSubModel(GossipSubSpec spec, Network network, Overlay overlay, RandomStreams streams) {
        int nodes = network.nodes();
        this.spec = spec;
        this.network = network;
        this.audience = new Audience(network);
        this.streams = streams.streams("gossipsub.node", nodes);
        this.publishing = streams.stream("gossipsub.publish");
        this.overlay = overlay;
        this.recent = new RecentMessages(nodes, HISTORY_GOSSIPED * spec.heartbeatNanos());
        this.peers = new Peers[nodes];
        Arrays.setAll(peers, node -> new Peers(overlay, node));
        RandomStream withholding = streams.stream("gossipsub.withhold");
        this.withholds = new boolean[nodes];
        for (int node = 0; node < nodes; node++) {
            withholds[node] = withholding.nextBernoulli(spec.withholding());
        }
        this.publishers = new Initiators(network, streams.stream("gossipsub.substitute"), node -> !withholds[node]);
        // Payload of data: hops << 32 | message, the sign marking what gossip has asked for.
        this.data = network.messageKind("message", this::received);
        this.graft = network.messageKind("graft", (to, from, payload, size, body) -> grafted(to, from));
        this.prune = network.messageKind("prune", (to, from, payload, size, body) -> peers[to].prune(place(to, from)));
        this.have = network.messageKind("ihave", this::offered);
        this.want = network.messageKind("iwant", this::wanted);
        this.heartbeat = network.timerKind("heartbeat", (node, unused) -> beat(node));
        network.addLifecycle(this);
    }

    private int place(int node, int peer) {
        return peers[node].place(peer);
    }

    @Override
    public void start() {
        for (int node = 0; node < network.nodes(); node++) {
            startBeating(node);
        }
        publishAfter(GossipSubSpec.SETTLING * spec.heartbeatNanos());
    }

    private void startBeating(int node) {
        network.startTimer(node, heartbeat, (long) (streams[node].nextDouble() * spec.heartbeatNanos()), 0);
    }

    private void publishAfter(long nanos) {
        long at = network.kernel().now() + nanos + (long) (publishing.nextExponential() * spec.intervalNanos());
        network.kernel().scheduleControl(at, "publish", this::publish);
    }

    private void publish() {
        long now = network.kernel().now();
        int number = messages.size();
        messages.add(new Message(now));
        audience.gathers();
        int node = publishers.of(publishing.nextInt(network.nodes()));
        if (node != Initiators.NOBODY) {
            messages.get(number).holders.set(node);
            recent.add(node, new Seen(number, 0, now));
            for (int peer : spec.flood() ? peers[node].connected() : peers[node].mesh()) {
                send(node, peer, number, 1, false);
            }
        }
        network.kernel().scheduleControl(now + 2 * HISTORY_GOSSIPED * spec.heartbeatNanos(), "count", () -> {
            if (++aged == spec.messages()) {
                endAtRest();
            }
        });
        if (messages.size() < spec.messages()) {
            publishAfter(0);
        }
    }

    /** Heartbeats never end: the run does when no message can reach another node. */
    private void endAtRest() {
        long now = network.kernel().now();
        finished =
                recent.areOver(now) && IntStream.of(data, have, want).allMatch(kind -> network.travelling(kind) == 0);
        if (finished) {
            network.kernel().stop();
        } else {
            network.kernel().scheduleControl(now + spec.heartbeatNanos(), "count", this::endAtRest);
        }
    }

    private void send(int from, int to, int message, int overHops, boolean asked) {
        long payload = (long) overHops << 32 | message;
        network.send(from, to, data, CONTROL_BYTES + spec.messageBytes(), asked ? ~payload : payload, null);
    }

    private void received(int to, int from, long payload, int size, @Nullable Object body) {
        boolean asked = payload < 0;
        long content = asked ? ~payload : payload;
        int number = (int) content;
        int overHops = (int) (content >>> 32);
        Message message = messages.get(number);
        boolean isNew = !message.holders.get(to);
        peers[to].delivers(place(to, from), isNew);
        if (!isNew) {
            duplicates++;
            return;
        }
        message.holders.set(to);
        received++;
        repaired += asked ? 1 : 0;
        hops.add(overHops);
        byHops[asked ? MOST_HOPS : Math.min(overHops, MOST_HOPS - 1)]++;
        delays.add(network.kernel().now() - message.published);
        if (!withholds[to]) {
            recent.add(to, new Seen(number, overHops, network.kernel().now()));
            for (int peer : peers[to].mesh()) {
                if (peer != from) {
                    send(to, peer, number, overHops + 1, false);
                }
            }
        }
    }

    private void grafted(int node, int peer) {
        int place = place(node, peer);
        if (!peers[node].isConnected(place)) {
            return;
        }
        boolean welcome = !spec.scoring() || peers[node].mayGraft(place);
        if (welcome && peers[node].meshSize() < spec.highDegree()) {
            peers[node].graft(place);
        } else {
            network.send(node, peer, prune, CONTROL_BYTES, 0, null);
        }
    }

    private void beat(int node) {
        network.startTimer(node, heartbeat, spec.heartbeatNanos(), 0);
        Peers own = peers[node];
        RandomStream stream = streams[node];
        own.fade(aged < messages.size());
        if (spec.scoring()) {
            for (int place = 0; place < own.all().length; place++) {
                if (own.inMesh(place) && own.score(place) < 0) {
                    leave(node, place);
                }
            }
        }
        if (own.meshSize() < spec.lowDegree()) {
            for (int place : own.some(false, own.all().length, stream)) {
                if (own.meshSize() < spec.degree() && (!spec.scoring() || own.mayGraft(place))) {
                    own.graft(place);
                    network.send(node, own.all()[place], graft, CONTROL_BYTES, 0, null);
                }
            }
        } else if (own.meshSize() > spec.highDegree()) {
            own.some(true, own.meshSize() - spec.degree(), stream).forEach(place -> leave(node, place));
        }
        gossip(node);
    }

    private void leave(int node, int place) {
        peers[node].prune(place);
        network.send(node, peers[node].all()[place], prune, CONTROL_BYTES, 0, null);
    }

    /** Tells some peers outside the mesh which of the latest messages the node has. */
    private void gossip(int node) {
        Seen[] held = recent.of(node, network.kernel().now());
        if (held.length == 0) {
            return;
        }
        for (int place : peers[node].some(false, spec.lazyDegree(), streams[node])) {
            network.send(node, peers[node].all()[place], have, CONTROL_BYTES + ID_BYTES * held.length, 0, held);
        }
    }

    private void offered(int to, int from, long payload, int size, @Nullable Object body) {
        Seen[] lacked = Arrays.stream((Seen[]) Objects.requireNonNull(body))
                .filter(seen -> !messages.get(seen.message()).holders.get(to))
                .toArray(Seen[]::new);
        if (lacked.length > 0) {
            network.send(to, from, want, CONTROL_BYTES + ID_BYTES * lacked.length, 0, lacked);
        }
    }

    private void wanted(int to, int from, long payload, int size, @Nullable Object body) {
        for (Seen seen : (Seen[]) Objects.requireNonNull(body)) {
            send(to, from, seen.message(), seen.hops() + 1, true);
        }
    }

    /** Its connections break, and it forgets its mesh, its scores and what it had to tell. */
    @Override
    public void onCrash(int node, boolean durableStateLost) {
        recent.forget(node);
        peers[node] = new Peers(overlay, node);
        for (int peer : peers[node].all()) {
            connection(node, peer, false);
        }
    }

    @Override
    public void onRestart(int node) {
        for (int peer : peers[node].all()) {
            connection(node, peer, network.isUp(peer));
        }
        startBeating(node);
    }

    private void connection(int node, int peer, boolean holds) {
        peers[node].connection(place(node, peer), holds);
        peers[peer].connection(place(peer, node), holds);
    }

    @Override
    public boolean finished() {
        return finished;
    }

    @Override
    public String undone() {
        return Undone.of(messages.size(), spec.messages(), "messages");
    }

    @Override
    public List<Observation> observations() {
        double meshes = IntStream.range(0, network.nodes())
                .filter(network::isUp)
                .map(node -> peers[node].meshSize())
                .average()
                .orElse(Double.NaN);
        Tally coverage = new Tally();
        messages.subList(0, aged)
                .forEach(message -> coverage.add((double) message.holders.cardinality() / network.nodes()));
        Audience.Holding holding =
                (message, node) -> messages.get(message).holders.get(node);
        long due = received + audience.missed(holding);
        return List.of(
                new Observation("gossipsub.coverage", "nodes that have a message", "", coverage.mean()),
                audience.coverage("gossipsub.coverage_on", holding),
                new Observation("gossipsub.hops", "mean hops of a message to a node", "", hops.mean()),
                new Observation(
                        "gossipsub.duplicates",
                        "copies that a node receives of a message that it has",
                        "",
                        received == 0 ? Double.NaN : (double) duplicates / received),
                new Observation(
                        "gossipsub.repaired",
                        "messages that came by gossip, not through the mesh",
                        "",
                        received == 0 ? Double.NaN : (double) repaired / received),
                new Observation("gossipsub.mesh", "peers in a mesh at the end", "", meshes),
                new Observation(
                                "gossipsub.delay_p50",
                                "median delay from publishing to receiving",
                                "ms",
                                delays.quantileNanos(0.5) / 1e6)
                        .ofFinished(received, due),
                new Observation(
                                "gossipsub.delay_p99",
                                "99th percentile of the delay from publishing to receiving",
                                "ms",
                                delays.quantileNanos(0.99) / 1e6)
                        .ofFinished(received, due));
    }

    @Override
    public List<Panel> panels() {
        String[] names = new String[byHops.length];
        Arrays.setAll(names, i -> i == MOST_HOPS ? "gossip" : i == MOST_HOPS - 1 ? i + " or more" : String.valueOf(i));
        return List.of(new CountPanel(
                "gossipsub-hops",
                "Hops of messages",
                "Over how many nodes a message came to each; the last bar is what gossip repaired. Mean over replications.",
                "hops",
                Chart.Axis.linear("deliveries", ""),
                List.of(names),
                "deliveries",
                byHops));
    }
}
