package io.omerta.sim.network.session;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.sign.Floods;
import io.omerta.sim.network.plan.sign.MoveSigner;
import io.omerta.sim.network.plan.sign.Scene;
import io.omerta.sim.network.session.owner.OwnedNode;
import io.omerta.sim.network.world.FullNodes;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Makes an attacker's moves with the key, the ledger and the links of one node. */
final class CheatingOwner implements Scene {
    /** What is sent waits in the heap for the node's uplink. */
    private static final long MOVE_BYTES_MAX = 32 << 20;

    private final int node;
    private final OwnedNode desk;
    private final SessionPopulation population;
    private final FullNodes host;
    private final long rateMicros;
    private final MoveSigner signer = new MoveSigner(this);
    private final Floods floods = new Floods(this);

    /** @param rateMicros the usual price of an hour */
    CheatingOwner(OwnedNode desk, SessionPopulation population, FullNodes host, long rateMicros) {
        this.node = desk.node();
        this.desk = desk;
        this.population = population;
        this.host = host;
        this.rateMicros = rateMicros;
    }

    /** See {@link OwnedLedger#make}. The node must be between two inputs. */
    void make(Move move, Map<String, Candidate> known, Consumer<Input> inputs) {
        Archive archive = host.ledger(node).archive();
        known.forEach((name, fact) -> {
            if (archive.holds(fact.id())) {
                signer.place(name, fact.slot(), archive.statement(fact.id()));
            }
        });
        List<PeerId> told =
                move.names("told", List.of()).stream().map(this::peer).toList();
        if (move.kind() == MoveKind.FLOOD) {
            String kind = move.text("of");
            int count = (int) move.number("count");
            List<Statement> flood =
                    kind.equals(Floods.DUPLICATES) ? Floods.duplicates(archive, count) : floods.make(count, kind);
            send(told, flood, statement -> Floods.encode(statement, kind), inputs);
            return;
        }
        Hash id = signer.sign(move).id();
        if (move.kind() == MoveKind.PROPOSE
                && move.flag("force")
                && lastTerm(this::isOwn).steward().equals(desk.peer())) {
            host.dossier().forcedInOffice();
        }
        // The node passes on by itself what it holds.
        List<Statement> statements = signer.lacking(id, other -> !other.equals(id) && archive.holds(other));
        send(told, statements, Statement::bytes, inputs);
        if (told.contains(desk.peer())) {
            statements.forEach(statement ->
                    inputs.accept(LedgerCommand.Publish.of(statement).toInput()));
        }
    }

    private boolean isOwn(Term term) {
        return term.steward().equals(desk.peer());
    }

    private void send(
            List<PeerId> told,
            List<Statement> statements,
            Function<Statement, ByteString> encoding,
            Consumer<Input> inputs) {
        List<PeerId> others =
                told.stream().filter(peer -> !peer.equals(desk.peer())).toList();
        if (others.size()
                        * statements.stream()
                                .map(encoding)
                                .mapToLong(ByteString::length)
                                .sum()
                > MOVE_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "one move sends at most " + (MOVE_BYTES_MAX >> 20) + " MiB; lower the count, or tell fewer nodes");
        }
        Floods.forEachMessage(
                statements,
                encoding,
                message -> others.forEach(peer -> inputs.accept(new LedgerCommand.Send(peer, message).toInput())));
    }

    @Override
    public Reader reader() {
        return host.reader();
    }

    @Override
    public PeerId peer(String name) {
        return desk.ledger().peer(name);
    }

    @Override
    public NodeIdentity own(PeerId identity) {
        if (!identity.equals(desk.peer())) {
            throw new IllegalArgumentException("only " + desk.nameOf(identity) + " has the key for that statement");
        }
        return population.identity(node);
    }

    @Override
    public NodeIdentity elsewhere(PeerId member) {
        return population.identity(population.address(member).orElseThrow());
    }

    @Override
    public NodeIdentity stranger(int number) {
        return population.identities().of(-(1L + number) * population.nodes() + node);
    }

    @Override
    public PeerId firstMember() {
        return population.peer(0);
    }

    @Override
    public History history() {
        return host.ledger(node).history();
    }

    @Override
    public long clockSeconds() {
        return desk.ledger().clockMillis() / 1000;
    }

    @Override
    public long rateMicros() {
        return rateMicros;
    }
}
