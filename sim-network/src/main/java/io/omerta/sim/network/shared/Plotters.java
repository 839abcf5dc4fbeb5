package io.omerta.sim.network.shared;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.sign.Floods;
import io.omerta.sim.network.plan.sign.MoveSigner;
import io.omerta.sim.network.plan.sign.Scene;
import io.omerta.sim.network.world.World;
import io.omerta.sim.study.Notice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Carries out an attack plan with the keys of full nodes. As in any plan, statements reach the nodes that are told without delay, whatever the faults. */
final class Plotters implements Scene {
    private final SharedWorld world;
    private final Residents residents;
    private final MoveSigner signer = new MoveSigner(this);

    /** By account: its last entry when the plan first signed for it. */
    private final Map<PeerId, Optional<Hash>> beginnings = new LinkedHashMap<>();

    private final List<Notice> notices = new ArrayList<>();

    /** The place that has signed last. */
    private int sender;

    Plotters(SharedWorld world) {
        this.world = world;
        this.residents = world.residents;
    }

    void start() {
        List<Move> moves = world.spec.plan().moves();
        for (int i = 0; i < moves.size(); i++) {
            int index = i;
            // After the day's arrivals, so that the places of the first day have their members.
            long nanos = moves.get(i).atSeconds() * VirtualTime.SECOND + 1;
            world.network
                    .kernel()
                    .scheduleControl(nanos, moves.get(i).kind().word(), () -> make(index, moves.get(index)));
        }
    }

    List<Notice> notices() {
        return notices;
    }

    private void make(int index, Move move) {
        Hash id;
        try {
            if (move.values().get("by") instanceof String by) {
                sender = residents.address(resident(by));
            }
            id = signer.sign(move).id();
        } catch (IllegalArgumentException impossible) {
            notices.add(Notice.neverActed("full_nodes.moves[" + index + "]", String.valueOf(impossible.getMessage())));
            return;
        }
        int from = sender;
        PeerId peer = residents.peer(from).orElseThrow();
        List<String> all = IntStream.range(0, residents.count())
                .mapToObj(world.network.population()::id)
                .toList();
        move.names("told", all).stream()
                .mapToInt(world.network.population()::indexOf)
                .forEach(node -> world.nodes.at(
                        node,
                        inputs -> Floods.forEachMessage(
                                lacking(node, id),
                                Statement::bytes,
                                message -> inputs.accept(new Input.MessageReceived(
                                        from == node ? residents.shared : from, Frame.telling(peer, message))))));
    }

    private List<Statement> lacking(int node, Hash id) {
        return signer.lacking(id, world.nodes.ledger(node).archive()::holds);
    }

    private Resident resident(String place) {
        Resident resident = residents.at(world.network.population().indexOf(place));
        if (resident == null) {
            throw new IllegalArgumentException(place + " had no member yet; make the move later");
        }
        return resident;
    }

    @Override
    public @Nullable Hash beginning(PeerId account) {
        History history = world.history(requireNonNull(residents.find(account)));
        return beginnings
                .computeIfAbsent(
                        account, _ -> Optional.ofNullable(history.ledger().head(account)))
                .orElse(null);
    }

    @Override
    public Reader reader() {
        return world.nodes.reader();
    }

    @Override
    public PeerId peer(String name) {
        return resident(name).id();
    }

    @Override
    public NodeIdentity own(PeerId identity) {
        return elsewhere(identity);
    }

    @Override
    public NodeIdentity elsewhere(PeerId member) {
        Resident resident = residents.find(member);
        return resident == null ? residents.steward : resident.identity;
    }

    @Override
    public NodeIdentity stranger(int number) {
        return residents.alias(residents.shared, 1 + number).identity();
    }

    @Override
    public PeerId firstMember() {
        return residents.steward.peerId();
    }

    @Override
    public History history() {
        return world.ledger().history();
    }

    @Override
    public long clockSeconds() {
        return World.clockMillis(world.network.kernel().now()) / 1_000;
    }

    @Override
    public long rateMicros() {
        return residents.limits(requireNonNull(residents.at(sender))).rateMicros();
    }
}
