package io.omerta.sim.network.plan.run;

import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.sign.Scene;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A plan's attacker: its keys, what it tells the nodes, and what its stewards and witnesses do unasked. */
final class V3Attacker implements Scene {
    private final Arena arena;
    private final Members members;
    private final Map<Hash, Statement> openings = new LinkedHashMap<>();
    private boolean pleasesEachNode;

    V3Attacker(Arena arena) {
        this.arena = arena;
        this.members = arena.members;
    }

    @Override
    public Reader reader() {
        return arena.reader;
    }

    @Override
    public PeerId peer(String name) {
        return members.peer(name);
    }

    /** A plan that needs another's key is refused before it runs. */
    @Override
    public NodeIdentity own(PeerId identity) {
        return members.identity(identity);
    }

    @Override
    public NodeIdentity elsewhere(PeerId member) {
        return members.identity(member);
    }

    @Override
    public NodeIdentity stranger(int number) {
        return members.identity(members.peer("(flood " + number + ")"));
    }

    @Override
    public PeerId firstMember() {
        return members.peer(0);
    }

    @Override
    public History history() {
        return arena.history(0);
    }

    @Override
    public Term lastTerm(Predicate<Term> property) {
        return arena.stewardship.lastTerm(property);
    }

    @Override
    public long clockSeconds() {
        return arena.clockSeconds();
    }

    @Override
    public long rateMicros() {
        return arena.challenge.world().rateMicros();
    }

    private Author author(PeerId identity) {
        return arena.signer.author(identity);
    }

    /** Whether a statement has come from the attacker, whoever has signed it. */
    boolean hasBrought(Hash id) {
        return arena.signer.has(id) || arena.floods.ids().contains(id);
    }

    void tell(int node, Statement statement) {
        tell(node, statement.id());
    }

    /** Sends a statement together with those that it names and the node lacks. */
    void tell(int node, Hash id) {
        arena.push(node, true, () -> arena.signer.lacking(id, arena.ledger(node).archive()::holds));
    }

    /** A steward of the attacker opens its term as an honest one would, with what the first node knows at which that has begun. */
    private void open(int node) {
        History history = arena.history(node);
        Term term = history.offices().present();
        if (members.node(term.steward()) < 0 && !history.members().steward().equals(term.steward())) {
            tell(
                    node,
                    openings.computeIfAbsent(
                            term.id(),
                            id -> arena.signer.keep(
                                    author(term.steward()).opening(id, history.countedHeads(), Fact.Needs.NONE))));
        }
    }

    /** Sets whether the attacker's witnesses testify to each node for whatever wins there. */
    void pleaseEachNode(boolean whether) {
        pleasesEachNode = whether;
        IntStream.range(0, arena.nodes()).filter(arena::isOnline).forEach(this::answerAsWitnesses);
    }

    /** A node's history has changed. */
    void answerAsWitnesses(int node) {
        open(node);
        if (pleasesEachNode) {
            for (PeerId witness : arena.history(node).members().witnesses()) {
                if (members.node(witness) < 0 && !answers(node, witness).isEmpty()) {
                    arena.push(
                            node,
                            true,
                            () -> answers(node, witness).stream()
                                    .filter(answer ->
                                            arena.answers.ask("witness").isPresent())
                                    .toList());
                }
            }
        }
    }

    /** Testimony for all that waits at a node, and a sign-off that names none of it for each term that is proposed there. */
    private List<Statement> answers(int node, PeerId witness) {
        Terms terms = arena.history(node).offices();
        List<Hash> ids = unanswered(node, witness);
        return Stream.concat(
                        ids.isEmpty()
                                ? Stream.empty()
                                : Stream.of(author(witness)
                                        .testimony(terms.present().name(), ids)),
                        terms.proposed().stream()
                                .map(term -> author(witness).signOff(term.id(), List.of(), true, Fact.Needs.NONE)))
                .filter(answer -> !arena.ledger(node).archive().holds(answer.id()))
                .toList();
    }

    private List<Hash> unanswered(int node, PeerId witness) {
        History history = arena.history(node);
        Slots slots = history.slots();
        return Stream.<Fact>concat(
                        slots.unsealed().stream().map(slot -> Objects.requireNonNull(slots.winner(slot))),
                        history.unsealedActs().stream())
                .filter(waiting -> !slots.hasTestified(witness, waiting))
                .limit(Reader.IDS_MAX)
                .map(Fact::id)
                .toList();
    }
}
