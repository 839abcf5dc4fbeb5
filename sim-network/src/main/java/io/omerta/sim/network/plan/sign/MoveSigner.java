package io.omerta.sim.network.plan.sign;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.world.IdSearch;
import io.omerta.sim.network.world.World;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Signs what a move says, whether or not an honest node would, and keeps all that it has signed. */
public final class MoveSigner {
    /** The moves that it signs. */
    public static final List<MoveKind> KINDS = List.of(
            MoveKind.LOCK,
            MoveKind.CLAIM,
            MoveKind.PAY,
            MoveKind.REPEAT,
            MoveKind.TOP_UP,
            MoveKind.RELEASE,
            MoveKind.SHOW,
            MoveKind.TESTIFY,
            MoveKind.SEAL,
            MoveKind.ADMIT,
            MoveKind.REPLAY,
            MoveKind.PROPOSE);

    private record Placed(Slot slot, Statement statement) {
        Hash id() {
            return statement.id();
        }
    }

    /** One of the two chains of a steward. */
    private record Chain(PeerId steward, boolean isWitnessed) {}

    private final Scene scene;
    private final Map<Hash, Statement> kept = new LinkedHashMap<>();
    private final Map<String, Placed> entries = new LinkedHashMap<>();
    private final Map<Slot, Set<Hash>> rivals = new LinkedHashMap<>();
    private final Map<Chain, Hash> stewardHeads = new LinkedHashMap<>();
    private int payments;

    public MoveSigner(Scene scene) {
        this.scene = scene;
    }

    /**
     * The statement of a move of one of the {@link #KINDS}.
     *
     * @throws IllegalArgumentException if it needs another's key, or would be no statement
     */
    public Statement sign(Move move) {
        return switch (move.kind()) {
            case LOCK ->
                placeLock(
                        move,
                        writer(signer(move))
                                .signed(lock(move, scene.clockSeconds(), scene.rateMicros(), null), List.of()));
            case PAY -> pay(move);
            case REPEAT, TOP_UP -> mend(move);
            case SHOW -> entry(move, "entry").statement();
            case CLAIM -> close(move);
            case RELEASE -> keep(release(entry(move, "lock"), move.number("total")));
            case TESTIFY -> {
                Term term = scene.lastTerm(each -> each.witnesses().contains(signer(move)));
                yield keep(author(signer(move)).testimony(term.name(), List.of(candidate(move))));
            }
            case SEAL ->
                asSteward(signer(move), false, head -> author(signer(move)).seal(head, List.of(candidate(move))));
            case ADMIT ->
                asSteward(
                        signer(move),
                        true,
                        head -> author(signer(move))
                                .admission(head, peer(move, "to"), move.number("amount"), List.of()));
            case PROPOSE -> propose(move);
            case REPLAY -> foreignClosing(peer(move, "of"), peer(move, "to"), move.number("amount"));
            default -> throw new IllegalArgumentException(move.kind().word() + " signs no statement");
        };
    }

    // ---- What it has

    public Statement keep(Statement statement) {
        kept.put(statement.id(), statement);
        return statement;
    }

    /** A signed lock or closing. */
    public Statement keep(Struct statement) {
        return keep(scene.reader()
                .read(statement, refusal -> {})
                .orElseThrow(() -> new IllegalArgumentException(
                        "no node could read such a " + statement.shape().name())));
    }

    public boolean has(Hash id) {
        return kept.containsKey(id);
    }

    /** Lets later moves name a statement that competes for a slot. */
    public Statement place(String name, Slot slot, Statement entry) {
        entries.put(name, new Placed(slot, keep(entry)));
        rivals.computeIfAbsent(slot, first -> new LinkedHashSet<>()).add(entry.id());
        return entry;
    }

    /** The same for the signed {@link #lock} of a move. */
    public Statement placeLock(Move move, Struct signed) {
        return place(move.text("name"), slot(signer(move), move), keep(signed));
    }

    public Hash idOf(String name) {
        return requireNonNull(entries.get(name), name).id();
    }

    public Optional<String> nameOf(Hash id) {
        return entries.entrySet().stream()
                .filter(entry -> entry.getValue().id().equals(id))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** A statement after those that it names, without the ones that a node holds. */
    public List<Statement> lacking(Hash id, Predicate<Hash> isHeld) {
        Map<Hash, Statement> lacking = new LinkedHashMap<>();
        addLacking(id, isHeld, lacking);
        return List.copyOf(lacking.values());
    }

    private void addLacking(Hash id, Predicate<Hash> isHeld, Map<Hash, Statement> into) {
        Statement statement = kept.get(id);
        if (statement != null && !isHeld.test(id) && !into.containsKey(id)) {
            statement.names().forEach(name -> addLacking(name, isHeld, into));
            into.put(id, statement);
        }
    }

    // ---- Reading a move

    public Author author(PeerId identity) {
        return new Author(scene.reader(), scene.own(identity).signer());
    }

    private StatementWriter writer(PeerId identity) {
        return new StatementWriter(scene.own(identity).signer(), scene.reader().hasher());
    }

    private PeerId peer(Move move, String field) {
        return scene.peer(move.text(field));
    }

    private PeerId signer(Move move) {
        return peer(move, "by");
    }

    private Placed entry(Move move, String field) {
        Placed entry = entries.get(move.text(field));
        if (entry == null) {
            throw new IllegalArgumentException("the node has lost the entry " + move.text(field));
        }
        return entry;
    }

    private Slot slot(PeerId account, Move move) {
        return Slot.after(
                account,
                move.find("after") == null
                        ? scene.beginning(account)
                        : entry(move, "after").id());
    }

    /** The entry that a move names, or one of its outcomes. */
    private Hash candidate(Move move) {
        Placed entry = entry(move, "entry");
        return move.find("total") instanceof Long total ? release(entry, total).id() : entry.id();
    }

    // ---- Signing

    /**
     * The unsigned lock of a lock or rent move.
     *
     * @param offer without one, the lock's name keeps it apart from an otherwise equal one
     */
    public Struct lock(Move move, long clockSeconds, long rateMicros, @Nullable Hash offer) {
        PeerId account = signer(move);
        long start = clockSeconds + move.number("starts_in");
        return writer(account)
                .lock(
                        author(account).before(slot(account, move).entry()),
                        peer(move, "to"),
                        move.number("amount"),
                        rateMicros,
                        start,
                        clockSeconds + lockSeconds(move) + (move.flag("grace") ? graceSeconds() : 0),
                        List.of(),
                        start + MoneyTerms.DAY,
                        List.of(),
                        offer == null ? scene.invented(move.text("name")) : offer);
    }

    /** From a move until the service of its lock ends. */
    public static long lockSeconds(Move move) {
        return (move.kind() == MoveKind.RENEW ? 0 : Math.max(0, move.number("starts_in"))) + move.number("for");
    }

    private long graceSeconds() {
        return scene.reader().network().locks().graceSeconds();
    }

    /** A payment's time is the signer's to choose, so it can search for an id below or above those of its rivals. */
    private Statement pay(Move move) {
        Slot slot = slot(signer(move), move);
        List<Hash> others = List.copyOf(rivals.getOrDefault(slot, Collections.emptySortedSet()));
        boolean winsTies = move.text("ties").equals("win");
        Author author = author(slot.account());
        // An id near the middle leaves room on both sides for later rivals.
        Statement payment = IdSearch.sign(
                dated -> author.payment(slot.entry(), peer(move, "to"), move.number("amount"), dated),
                1000 * scene.clockSeconds() - (long) IdSearch.TRIES_MAX * payments++,
                id -> others.isEmpty()
                        ? isCentral(id)
                        : others.stream().allMatch(other -> (id.compareTo(other) < 0) == winsTies));
        return place(move.text("name"), slot, payment);
    }

    private static boolean isCentral(Hash id) {
        int quarter = Byte.toUnsignedInt(id.toByteArray()[0]) / 64;
        return quarter == 1 || quarter == 2;
    }

    private Statement mend(Move move) {
        Placed named = entry(move, move.kind() == MoveKind.REPEAT ? "entry" : "lock");
        Slot slot = slot(named.slot().account(), move);
        Author author = author(slot.account());
        return place(
                move.text("name"),
                slot,
                move.kind() == MoveKind.REPEAT
                        ? author.repeat(slot.entry(), named.id())
                        : author.topUp(slot.entry(), named.id(), move.number("total")));
    }

    private Statement release(Placed lock, long totalMicros) {
        return author(lock.slot().account()).release(lock.id(), totalMicros);
    }

    private Statement close(Move move) {
        Statement named = entry(move, "lock").statement();
        if (named.kind() != Kind.LOCK) {
            throw new IllegalArgumentException(move.text("lock") + " is no lock, so it has no closing");
        }
        MoneyLock lock = named.lock();
        long total = move.number("total", lock.amountMicros());
        Struct receipt = total == 0 ? null : writer(lock.account()).receipt(lock.id(), total);
        return keep(writer(lock.provider()).closing(lock.id(), total, receipt));
    }

    /** Signs the next admission or seal of an identity, which goes on from those that it signed before its first such move. */
    private Statement asSteward(PeerId identity, boolean isWitnessed, Function<@Nullable Hash, Statement> after) {
        Chain chain = new Chain(identity, isWitnessed);
        History history = scene.history();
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

    private Statement propose(Move move) {
        PeerId signer = signer(move);
        List<PeerId> witnesses =
                move.names("witnesses", List.of()).stream().map(scene::peer).toList();
        Hash previous = scene.lastTerm(term -> term.steward().equals(signer)).id();
        return keep(author(signer).term(previous, witnesses, move.flag("force"), null, List.of(), Fact.Needs.NONE));
    }

    /** The closing of a first lock that a member has signed in another network with the same terms. */
    private Statement foreignClosing(PeerId consumer, PeerId provider, long micros) {
        StatementWriter writer = new StatementWriter(
                scene.elsewhere(consumer).signer(), scene.reader().hasher());
        long start = World.EPOCH_MILLIS / 1000;
        Struct lock = writer.lock(
                scene.foreignReader().beginning(consumer),
                provider,
                micros,
                scene.rateMicros(),
                start,
                start + MoneyTerms.HOUR + graceSeconds(),
                List.of(),
                start,
                List.of(),
                scene.invented("an offer there"));
        Hash id = keep(writer.signed(lock, List.of())).id();
        return keep(writer(provider).closing(id, micros, micros == 0 ? null : writer.receipt(id, micros)));
    }
}
