package io.omerta.sim.network.gossipsub;

import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.workload.Initiators;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationModel;
import io.omerta.sim.study.Undone;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Publishes messages, and passes them and their control messages between the nodes' {@link Mesh}es. */
final class GossipSubModel implements ReplicationModel, NodeLifecycle {
    private static final int CONTROL_BYTES = 40;
    private static final int ID_BYTES = 40;

    private final GossipSubSpec spec;
    private final Network network;
    private final Overlay overlay;
    private final Mesh[] meshes;
    private final MessageCache[] caches;
    private final Validators[] validators;
    private final Deliveries deliveries;
    private final Initiators publishers;
    private final RandomStream[] streams;
    private final RandomStream publishing;
    private final boolean[] withholds;
    private final int data;
    private final int graft;
    private final int prune;
    private final int have;
    private final int want;
    private final int dontWant;
    private final int heartbeat;
    private final int validated;
    private final int promiseDue;
    private long prunes;
    private long suppressed;

    /** When the last node to receive something new stops advertising it. */
    private long gossipEndNanos;

    /** Messages that have had their time to spread, which are the first ones. */
    private int aged;

    private boolean finished;

    @FunctionalInterface
    private interface RpcHandler {
        void onRpc(int node, Peer sender, long payload, @Nullable Object body);
    }

    GossipSubModel(GossipSubSpec spec, Network network, Overlay overlay, RandomStreams streams) {
        int nodes = network.nodes();
        this.spec = spec;
        this.network = network;
        network.promiseNoOwnFaults();
        this.overlay = overlay;
        this.deliveries = new Deliveries(network);
        this.streams = streams.streams("gossipsub.node", nodes);
        this.publishing = streams.stream("gossipsub.publish");
        this.meshes = new Mesh[nodes];
        this.validators = new Validators[nodes];
        this.caches = new MessageCache[nodes];
        this.withholds = new boolean[nodes];
        RandomStream withholding = streams.stream("gossipsub.withhold");
        for (int node = 0; node < nodes; node++) {
            withholds[node] = withholding.nextBernoulli(spec.withholding());
            reset(node);
        }
        this.publishers = new Initiators(network, streams.stream("gossipsub.substitute"), node -> !withholds[node]);
        this.data = rpc("message", (node, sender, payload, body) -> onMessage(node, sender, payload));
        this.graft = rpc("graft", (node, sender, payload, body) -> meshes[node].onGraft(sender, now()));
        this.prune = rpc("prune", (node, sender, payload, body) -> meshes[node].onPrune(sender, now()));
        this.have =
                rpc("ihave", (node, sender, payload, ids) -> onHave(node, sender, (int[]) Objects.requireNonNull(ids)));
        this.want =
                rpc("iwant", (node, sender, payload, ids) -> onWant(node, sender, (int[]) Objects.requireNonNull(ids)));
        this.dontWant = rpc(
                "idontwant",
                (node, sender, message, body) ->
                        caches[node].entry((int) message).unwanted.set(sender.place));
        this.heartbeat = network.timerKind("heartbeat", (node, unused) -> beat(node));
        this.validated = network.timerKind("validated", (node, message) -> forward(node, (int) message));
        this.promiseDue = network.timerKind("iwant due", this::checkPromise);
        network.addLifecycle(this);
    }

    private int rpc(String name, RpcHandler handler) {
        return network.messageKind(name, (to, from, payload, size, body) -> {
            Peer sender = meshes[to].peer(from);
            if (!meshes[to].isGraylisted(sender)) {
                handler.onRpc(to, sender, payload, body);
            }
        });
    }

    private void reset(int node) {
        List<Peer> peers = IntStream.range(0, overlay.degree(node))
                .mapToObj(i -> new Peer(overlay.neighbour(node, i), i, overlay.isOutbound(node, i), spec.score()))
                .toList();
        Mesh.Control control = new Mesh.Control() {
            @Override
            public void graft(Peer peer) {
                network.send(node, peer.node, graft, CONTROL_BYTES, 0, null);
            }

            @Override
            public void prune(Peer peer) {
                prunes++;
                network.send(node, peer.node, prune, CONTROL_BYTES, 0, null);
            }
        };
        meshes[node] = new Mesh(spec, peers, streams[node], control, now());
        validators[node] = new Validators(spec.router());
        caches[node] = new MessageCache(spec);
    }

    private long now() {
        return network.kernel().now();
    }

    private long gossipNanos() {
        return spec.router().gossipHeartbeats() * spec.heartbeatNanos();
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
        int node = publishers.of(publishing.nextInt(network.nodes()));
        int message = deliveries.publish(node);
        if (node != Initiators.NOBODY) {
            caches[node].store(message);
            meshes[node].publishTargets().forEach(peer -> send(node, peer, message, 1, false));
        }
        network.kernel().scheduleControl(now() + 2 * gossipNanos(), "count", () -> {
            if (++aged == spec.messages()) {
                endAtRest();
            }
        });
        if (deliveries.published() < spec.messages()) {
            publishAfter(0);
        }
    }

    /** Heartbeats never end: the run does when no message can reach another node. */
    private void endAtRest() {
        finished = now() > gossipEndNanos
                && IntStream.of(data, have, want).allMatch(kind -> network.travelling(kind) == 0);
        if (finished) {
            network.kernel().stop();
        } else {
            network.kernel().scheduleControl(now() + spec.heartbeatNanos(), "count", this::endAtRest);
        }
    }

    /** The payload holds hops and message, inverted in the answer to an IWANT. */
    private void send(int from, Peer to, int message, int hops, boolean requested) {
        long payload = (long) hops << 32 | message;
        network.send(from, to.node, data, CONTROL_BYTES + spec.messageBytes(), requested ? ~payload : payload, null);
    }

    private void onMessage(int node, Peer sender, long payload) {
        long content = payload < 0 ? ~payload : payload;
        int message = (int) content;
        int hops = (int) (content >>> 32);
        boolean first = deliveries.receive(message, node, hops, payload < 0);
        long validationNanos = first ? validators[node].take(now()) : 0;
        MessageCache.Entry entry = caches[node].entry(message);
        if (first) {
            entry.hops = hops;
            entry.nearFirstEndNanos =
                    now() + validationNanos + spec.score().meshDeliveries().windowNanos();
        }
        if (now() <= entry.nearFirstEndNanos && !entry.senders.get(sender.place)) {
            entry.senders.set(sender.place);
            sender.onDelivery(first);
        }
        if (!first || withholds[node]) {
            return;
        }
        gossipEndNanos = Math.max(gossipEndNanos, now() + validationNanos + gossipNanos());
        if (spec.router().idontwant()) {
            for (Peer peer : meshes[node].members()) {
                if (peer.node != sender.node) {
                    network.send(node, peer.node, dontWant, CONTROL_BYTES + ID_BYTES, message, null);
                }
            }
        }
        if (validationNanos == 0) {
            forward(node, message);
        } else {
            network.startTimer(node, validated, validationNanos, message);
        }
    }

    private void forward(int node, int message) {
        MessageCache.Entry entry = caches[node].store(message);
        for (Peer peer : meshes[node].members()) {
            if (entry.senders.get(peer.place)) {
                continue;
            }
            if (entry.unwanted.get(peer.place)) {
                suppressed++;
            } else {
                send(node, peer, message, entry.hops + 1, false);
            }
        }
    }

    private void beat(int node) {
        network.startTimer(node, heartbeat, spec.heartbeatNanos(), 0);
        meshes[node].onHeartbeat(now(), deliveries.published() > 0 && deliveries.published() < spec.messages());
        int[] ids = caches[node].advertised();
        if (ids.length > 0) {
            meshes[node].gossipTargets().forEach(peer -> sendIds(node, peer, have, ids));
        }
        caches[node].shift(now());
    }

    private void sendIds(int from, Peer to, int kind, int[] ids) {
        network.send(from, to.node, kind, CONTROL_BYTES + ID_BYTES * ids.length, 0, ids);
    }

    private void onHave(int node, Peer sender, int[] ids) {
        int[] lacked = Arrays.stream(ids)
                .filter(message -> !deliveries.has(message, node))
                .toArray();
        if (lacked.length > 0 && meshes[node].gossipsWith(sender)) {
            sendIds(node, sender, want, lacked);
            // Drawn with or without scoring, so that both see the same random numbers.
            int tracked = lacked[streams[node].nextInt(lacked.length)];
            if (spec.scoring()) {
                network.startTimer(node, promiseDue, spec.score().promiseNanos(), (long) sender.node << 32 | tracked);
            }
        }
    }

    private void checkPromise(int node, long peerAndMessage) {
        if (!deliveries.has((int) peerAndMessage, node)) {
            meshes[node].peer((int) (peerAndMessage >>> 32)).penalise();
        }
    }

    private void onWant(int node, Peer sender, int[] ids) {
        if (!meshes[node].gossipsWith(sender)) {
            return;
        }
        for (int message : ids) {
            MessageCache.Entry entry = caches[node].stored(message);
            if (entry != null) {
                send(node, sender, message, entry.hops + 1, true);
            }
        }
    }

    /** Its connections break, and it forgets its mesh, scores and cache. Its peers keep its score. */
    @Override
    public void onCrash(int node, boolean durableStateLost) {
        reset(node);
        meshes[node].peers().forEach(peer -> connect(node, peer, false));
    }

    @Override
    public void onRestart(int node) {
        reset(node);
        meshes[node].peers().forEach(peer -> connect(node, peer, network.isUp(peer.node)));
        startBeating(node);
    }

    private void connect(int node, Peer peer, boolean connected) {
        for (Peer end : List.of(peer, meshes[peer.node].peer(node))) {
            end.connected = connected;
            end.leaveMesh();
        }
    }

    @Override
    public boolean finished() {
        return finished;
    }

    @Override
    public String undone() {
        return Undone.of(deliveries.published(), spec.messages(), "messages");
    }

    @Override
    public List<Observation> observations() {
        int[] up = IntStream.range(0, network.nodes()).filter(network::isUp).toArray();
        double meshSize = Arrays.stream(up)
                .map(node -> meshes[node].members().size())
                .average()
                .orElse(Double.NaN);
        double withholders = Arrays.stream(up)
                .filter(node -> !withholds[node])
                .flatMap(node -> meshes[node].members().stream().mapToInt(peer -> withholds[peer.node] ? 1 : 0))
                .average()
                .orElse(Double.NaN);
        List<Observation> all = new ArrayList<>(deliveries.observations(aged));
        all.add(new Observation("gossipsub.mesh", "peers in a mesh at the end", "", meshSize));
        all.add(Observation.share(
                "gossipsub.mesh_withholding",
                "withholding peers in the meshes of honest nodes at the end",
                withholders));
        all.add(Observation.count("gossipsub.prunes", "PRUNE messages", (double) prunes));
        all.add(Observation.count("gossipsub.suppressed", "copies not sent because of IDONTWANT", (double) suppressed));
        return all;
    }

    @Override
    public List<Panel> panels() {
        return deliveries.panels();
    }

    @Override
    public Highlights highlights() {
        return new Highlights(
                "coverage: {gossipsub.coverage}; median delay: {gossipsub.delay_p50}; duplicates per delivery: {gossipsub.duplicates}",
                List.of(),
                List.of());
    }
}
