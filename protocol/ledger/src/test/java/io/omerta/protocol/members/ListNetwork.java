package io.omerta.protocol.members;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/** Member nodes whose messages travel as bytes, in random order, and may be lost. Node 0 is the steward. */
final class ListNetwork {
    private record Packet(PeerId from, PeerId to, byte[] bytes) {}

    final List<Node> nodes = new ArrayList<>();
    final Appointment appointment;
    double loss;
    int sent;

    private final SimulatedIdentities identities = new SimulatedIdentities(1);
    private final SplittableRandom random;
    private final List<Packet> inFlight = new ArrayList<>();

    ListNetwork(int size, long seed) {
        random = new SplittableRandom(seed);
        appointment = new Appointment(peer(0), "first");
        for (int i = 0; i < size; i++) {
            nodes.add(new Node(new NodeIdentity(
                    identities.signer(i), new Sha256Hasher(), identities.verifier(), ByteString.of(new byte[] {(byte) i
                    }))));
            nodes.get(i).obey(new MemberCommand.Follow(appointment));
        }
    }

    PeerId peer(int number) {
        return identities.signer(number).peerId();
    }

    void connect(Node one, Node other) {
        one.members.join(other.id(), one);
        other.members.join(one.id(), other);
    }

    void disconnect(Node one, Node other) {
        one.members.leave(other.id());
        other.members.leave(one.id());
    }

    void deliver() {
        while (!inFlight.isEmpty()) {
            Packet packet = inFlight.remove(random.nextInt(inFlight.size()));
            if (random.nextDouble() >= loss) {
                nodes.stream()
                        .filter(node -> node.id().equals(packet.to))
                        .forEach(node -> node.receive(packet.from, packet.bytes));
            }
        }
    }

    void tick(int times) {
        for (int i = 0; i < times; i++) {
            nodes.forEach(node -> node.members.tick(node));
            deliver();
        }
    }

    final class Node implements MemberEffects {
        final NodeIdentity identity;
        final List<byte[]> journal = new ArrayList<>();
        final List<String> refusals = new ArrayList<>();
        MemberNode members;
        Chain chain;

        /** What the ledger was last told. */
        Membership state = Membership.NONE;

        Node(NodeIdentity identity) {
            this.identity = identity;
            this.members = new MemberNode(identity);
            this.chain = Chain.begin(0, identity.signer(), identity.hasher());
        }

        PeerId id() {
            return identity.peerId();
        }

        void obey(MemberCommand command) {
            members.obey(Objects.requireNonNull(MemberCommand.of(command.toInput())), chain, this);
        }

        void admit(int number) {
            obey(new MemberCommand.Admit(List.of(peer(number))));
        }

        void receive(PeerId from, byte[] bytes) {
            members.receive(from, new Parcel.Bytes(bytes), this);
        }

        /** Restarts, without links, from the first entries of its journal. */
        void restart(int entries) {
            journal.subList(entries, journal.size()).clear();
            state = Membership.NONE;
            members = new MemberNode(identity);
            members.start(journal, this);
        }

        @Override
        public void send(PeerId to, Parcel payload) {
            sent++;
            inFlight.add(new Packet(id(), to, payload.bytes()));
        }

        @Override
        public void store(Parcel entry) {
            journal.add(entry.bytes());
        }

        @Override
        public void record(Struct body) {
            chain = chain.append(body, 0, identity.signer(), identity.hasher());
        }

        @Override
        public void changed(Membership membership) {
            state = membership;
        }

        @Override
        public void refused(String why) {
            refusals.add(why);
        }
    }
}
