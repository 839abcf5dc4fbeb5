package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.sim.network.world.IdSearch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All that the attacker has signed on protocol v3. It sends a statement together with those that it names and the node lacks. */
final class V3Attacker {
    /** One of the two chains of a steward. */
    private record Chain(PeerId steward, boolean isWitnessed) {}

    private final Arena arena;
    private final Members members;
    private final Map<Hash, Statement> signed = new LinkedHashMap<>();
    private final Map<Slot, List<Hash>> rivals = new LinkedHashMap<>();
    private final Map<Chain, Hash> stewardHeads = new LinkedHashMap<>();
    private final Map<Hash, Statement> openings = new LinkedHashMap<>();
    private boolean pleasesEachNode;
    private int payments;

    V3Attacker(Arena arena) {
        this.arena = arena;
        this.members = arena.members;
    }

    Author author(PeerId identity) {
        return new Author(arena.reader, members.identity(identity).signer());
    }

    Statement keep(Statement statement) {
        signed.put(statement.id(), statement);
        return statement;
    }

    /** A signed lock or closing. */
    Statement keep(Struct statement) {
        return keep(arena.reader.read(statement, refusal -> {}).orElseThrow());
    }

    /** Notes that an entry competes for a slot. */
    void place(Slot slot, Hash entry) {
        rivals.computeIfAbsent(slot, first -> new ArrayList<>()).add(entry);
    }

    /** Whether a statement has come from the attacker, whoever has signed it. */
    boolean hasBrought(Hash id) {
        return signed.containsKey(id) || arena.floods.ids().contains(id);
    }

    void tell(int node, Statement statement) {
        tell(node, statement.id());
    }

    void tell(int node, Hash id) {
        arena.push(node, true, () -> {
            Map<Hash, Statement> lacking = new LinkedHashMap<>();
            addLacking(arena.ledger(node).archive(), id, lacking);
            return List.copyOf(lacking.values());
        });
    }

    private void addLacking(Archive archive, Hash id, Map<Hash, Statement> into) {
        Statement statement = signed.get(id);
        if (statement != null && !archive.holds(id) && !into.containsKey(id)) {
            statement.names().forEach(name -> addLacking(archive, name, into));
            into.put(id, statement);
        }
    }

    /** A payment's time is the attacker's to choose, so it can search for an id below or above those of its rivals. */
    Statement payment(Slot slot, PeerId payee, long micros, boolean winsTies) {
        List<Hash> others = rivals.getOrDefault(slot, List.of());
        long millis = 1000 * arena.clockSeconds() - (long) IdSearch.TRIES_MAX * payments++;
        Author author = author(slot.account());
        // An id near the middle leaves room on both sides for later rivals.
        return IdSearch.sign(
                dated -> author.payment(slot.entry(), payee, micros, dated),
                millis,
                id -> others.isEmpty()
                        ? isCentral(id)
                        : others.stream().allMatch(other -> (id.compareTo(other) < 0) == winsTies));
    }

    private static boolean isCentral(Hash id) {
        int quarter = Byte.toUnsignedInt(id.toByteArray()[0]) / 64;
        return quarter == 1 || quarter == 2;
    }

    /** Signs the next admission or seal of an identity, which goes on from those that it signed before the run. */
    Statement asSteward(PeerId identity, boolean isWitnessed, Function<@Nullable Hash, Statement> after) {
        Chain chain = new Chain(identity, isWitnessed);
        History history = arena.history(0);
        Hash head = stewardHeads.containsKey(chain)
                ? stewardHeads.get(chain)
                : history.heads(identity).stream()
                        .filter(id ->
                                history.fact(id) instanceof Fact.StewardAct act && act.isWitnessed() == isWitnessed)
                        .findFirst()
                        .orElse(null);
        Statement next = keep(after.apply(head));
        stewardHeads.put(chain, next.id());
        return next;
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
                            id -> keep(author(term.steward()).opening(id, history.countedHeads(), Fact.Needs.NONE))));
        }
    }

    /** The closing of a first lock that an honest node has signed in another network with the same terms. */
    Statement foreignClosing(PeerId consumer, PeerId provider, long micros) {
        StatementWriter writer = members.writer(consumer);
        long start = Members.EPOCH_SECONDS;
        Struct lock = writer.lock(
                arena.readerOf("another network").beginning(consumer),
                provider,
                micros,
                arena.challenge.world().rateMicros(),
                start,
                start + MoneyTerms.HOUR + arena.challenge.world().graceSeconds(),
                List.of(),
                start,
                List.of(),
                members.hash(new Text("an offer there")));
        Hash id = keep(writer.signed(lock, List.of())).id();
        return keep(members.writer(provider).closing(id, micros, micros == 0 ? null : writer.receipt(id, micros)));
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
