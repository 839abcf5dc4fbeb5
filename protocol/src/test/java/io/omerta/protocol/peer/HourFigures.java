package io.omerta.protocol.peer;

import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Locale;
import java.util.TreeMap;

/** Counts what peers as live nodes have them say to each other during an hour's session, and what they gossip meanwhile. */
final class HourFigures {
    private static final int OWNER = 3;
    private static final int HOUR_SECONDS = 3_600;

    private record Sum(long frames, long bytes) {
        Sum plus(Sum other) {
            return new Sum(frames + other.frames, bytes + other.bytes);
        }
    }

    private HourFigures() {}

    public static void main(String[] arguments) {
        PeerMesh mesh = new PeerMesh(1, PeerLimits.DEFAULT, 0);
        mesh.transactions = new ArrayList<>(mesh.transactions);
        ShippedTransactions.ofVersion(2).forEach(shipped -> mesh.transactions.add(shipped.compile()));
        TreeMap<PeerId, Long> believed = new TreeMap<>();
        for (int node = 0; node < PeerMesh.SIZE; node++) {
            believed.put(mesh.peer(node), Anchors.INTRODUCED_MICROS);
        }
        mesh.money = new MoneySetup(MoneyTerms.of(believed), believed, MoneySetup.COMPANIONS, 2_000_000);
        mesh.nodes.forEach(PeerNode::run);
        mesh.runSeconds(100);
        TreeMap<String, Sum> sums = new TreeMap<>();
        mesh.delivery = new PeerMesh.Delivery() {
            @Override
            public void before(PeerNode to, int from, byte[] frame) {
                Frame read = Frame.parse(frame);
                String kind = read == null ? "other" : read.kind().name();
                boolean isBetweenParties = to.index == OWNER && from == PeerMesh.PROVIDER
                        || to.index == PeerMesh.PROVIDER && from == OWNER;
                String name = kind.equals("SESSION")
                        ? isBetweenParties ? "session, between its parties" : "session, with witnesses and keepers"
                        : "gossip " + kind.toLowerCase(Locale.ROOT) + ", of all " + PeerMesh.SIZE + " peers";
                sums.merge(name, new Sum(1, frame.length), Sum::plus);
            }

            @Override
            public void after(PeerNode to, byte[] frame, boolean refused) {}
        };
        ByteString salt = ByteString.of(new byte[] {1});
        var session = SessionId.of(mesh.peer(OWNER), salt, mesh.hasher);
        mesh.trigger(
                OWNER,
                new SessionKey("00@2", session, "Consumer"),
                "lock",
                salt,
                mesh.peer(PeerMesh.PROVIDER),
                new Value.Int(5_000_000),
                new Value.Int(2_000_000),
                new Value.Timestamp(mesh.nowNanos / 1_000_000 + 2 * HOUR_SECONDS * 1_000L),
                ValueList.of());
        SessionKey machine = new SessionKey("01@2", session, "Provider");
        mesh.runUntil(30, () -> mesh.nodes.get(PeerMesh.PROVIDER).state(machine).equals("STARTING"));
        mesh.trigger(
                PeerMesh.PROVIDER,
                machine,
                "ready",
                mesh.machine().peerId(),
                ByteString.of(new byte[32]),
                new Text("198.51.100.1:1"));
        mesh.runSeconds(HOUR_SECONDS);
        mesh.trigger(OWNER, new SessionKey("01@2", session, "Consumer"), "stop", new Value.EnumMember("DONE"));
        mesh.runSeconds(60);
        sums.forEach((name, sum) -> System.out.println(
                String.format(Locale.ROOT, "%-45s %8d messages %10.3f MB", name, sum.frames(), sum.bytes() / 1e6)));
        System.out.println(
                "closed: " + mesh.nodes.get(PeerMesh.PROVIDER).state(new SessionKey("02@2", session, "Provider")));
    }
}
