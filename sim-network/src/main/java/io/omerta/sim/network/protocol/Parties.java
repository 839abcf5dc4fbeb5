package io.omerta.sim.network.protocol;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.NodeSelection;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Who the nodes are, which of them lie, and who takes part in a session. */
final class Parties {
    private final ProtocolSpec spec;
    private final Network network;
    private final Hasher hasher;
    private final Verifier verifier;
    private final Signer[] signers;
    private final Map<String, BitSet> fixed = new LinkedHashMap<>();
    private final BitSet reserved = new BitSet();
    private final boolean[] liars;
    private final List<List<Lie>> lies = new ArrayList<>();
    private final RandomStream seats;
    private final RandomStream draws;

    /** The nodes in any order: each draw goes on from that of the last. */
    private final int[] order;

    Parties(ProtocolSpec spec, Network network, RandomStreams streams, SimulatedIdentities identities, Hasher hasher) {
        int nodes = network.nodes();
        this.spec = spec;
        this.network = network;
        this.hasher = hasher;
        this.verifier = identities.verifier();
        this.signers = new Signer[nodes];
        this.order = new int[nodes];
        for (int node = 0; node < nodes; node++) {
            signers[node] = identities.signer(node);
            order[node] = node;
            lies.add(new ArrayList<>());
        }
        this.seats = streams.stream("protocol.seats");
        this.draws = streams.stream("protocol.draws");
        this.liars = new boolean[nodes];
        NodeSelection selection = new NodeSelection(network.population());
        spec.roles().forEach((role, seat) -> {
            if (seat instanceof Seats.Fixed of) {
                BitSet chosen =
                        selection.select(of.nodes(), streams.stream("protocol.role", fixed.size()), new BitSet());
                fixed.put(role, chosen);
                reserved.or(chosen);
            }
        });
        for (int i = 0; i < spec.lies().size(); i++) {
            Lie lie = spec.lies().get(i);
            selection.select(lie.told().nodes(), streams.stream("protocol.liars", i), new BitSet()).stream()
                    .forEach(node -> {
                        liars[node] = true;
                        lies.get(node).add(lie);
                    });
        }
    }

    /** A new session with its members. */
    Session session(int number, long nowNanos) {
        Map<String, int[]> seated = new LinkedHashMap<>();
        BitSet taken = (BitSet) reserved.clone();
        for (Map.Entry<String, Seats> role : spec.roles().entrySet()) {
            if (role.getValue() instanceof Seats.Drawn of) {
                seated.put(role.getKey(), draw(of.count(), taken));
            } else {
                seated.put(
                        role.getKey(),
                        fixed.getOrDefault(role.getKey(), new BitSet()).stream().toArray());
            }
        }
        int opener = seated.values().stream()
                .filter(nodes -> nodes.length > 0)
                .mapToInt(nodes -> nodes[0])
                .findFirst()
                .orElse(0);
        ByteString salt =
                ByteString.of(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        Session session =
                new Session(number, SessionId.of(signers[opener].peerId(), salt, hasher), nowNanos, this::drawn);
        seated.forEach((role, nodes) -> {
            session.cast(role);
            for (int node : nodes) {
                session.add(
                        new Member(session, session.members.size(), node, signers[node].peerId(), runs(node), role));
            }
        });
        return session;
    }

    /** What a node runs. */
    private TransactionSpec runs(int node) {
        for (Lie lie : lies.get(node)) {
            if (lie instanceof Lie.Run run) {
                return run.program().transaction();
            }
        }
        return spec.program().transaction();
    }

    /** Draws nodes that have no role yet: those that are up, as long as there are any. */
    private int[] draw(int count, BitSet taken) {
        int[] drawn = new int[count];
        int found = 0;
        for (int pass = 0; pass < 2; pass++) {
            for (int place = 0; place < order.length && found < count; place++) {
                int other = place + seats.nextInt(order.length - place);
                int node = order[other];
                order[other] = order[place];
                order[place] = node;
                if (!taken.get(node) && (pass == 1 || network.isUp(node))) {
                    taken.set(node);
                    drawn[found++] = node;
                }
            }
        }
        if (found < count) {
            throw new IllegalArgumentException("a session needs " + count + " nodes for one role, but only " + found
                    + " are free; use more nodes, or smaller numbers in workload.roles");
        }
        return drawn;
    }

    private @Nullable Value drawn(String word) {
        ProtocolSpec.Range range = spec.draws().get(word);
        return range == null
                ? null
                : new Value.Int(range.from() + (long) (draws.nextDouble() * (range.to() - range.from() + 1.0)));
    }

    boolean[] liars() {
        return liars;
    }

    boolean isLiar(int node) {
        return liars[node];
    }

    List<Lie> lies(int node) {
        return lies.get(node);
    }

    /** The node of a peer; empty for somebody who is none. */
    OptionalInt node(PeerId peer) {
        return IntStream.range(0, signers.length)
                .filter(node -> signers[node].peerId().equals(peer))
                .findFirst();
    }

    Signer signer(int node) {
        return signers[node];
    }

    Hasher hasher() {
        return hasher;
    }

    Verifier verifier() {
        return verifier;
    }

    Map<String, Value> answers() {
        return spec.answers();
    }
}
