package io.omerta.protocol.v3.fuzz;

import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.RiskAccount;
import io.omerta.protocol.v3.exchange.Message;
import io.omerta.protocol.v3.exchange.MessageCodec;
import io.omerta.protocol.v3.exchange.Place;
import io.omerta.protocol.v3.exchange.Transport;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.Office;
import io.omerta.protocol.v3.node.Service;
import io.omerta.protocol.v3.node.TrustLimits;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The host of one honest node of a {@link Club}. */
public final class Member implements Transport {
    public static final long RATE = 1_000_000;
    public static final long ALLOWANCE = 2 * RATE;

    /** One direction of one connection. What is on its way is lost when the link goes down. */
    static final class Wire {
        final long delayMillis;

        Wire(long delayMillis) {
            this.delayMillis = delayMillis;
        }
    }

    public record Backup(HeapStore store, Belief belief) {}

    public final Identity identity;
    public final PeerId id;
    final Map<Member, Wire> links = new LinkedHashMap<>();

    private final List<Message> toOutsiders = new ArrayList<>();
    private final List<PeerId> failures = new ArrayList<>();
    private Belief belief;
    private HeapStore store;
    private LedgerNode node;

    private long clockErrorMillis;

    private final Club club;
    private final PeerId founder;
    private final Set<PeerId> outsiders = new LinkedHashSet<>();
    private long alarmMillis = Long.MAX_VALUE;

    Member(Club club, Identity identity, PeerId founder) {
        this.club = club;
        this.identity = identity;
        this.id = identity.id;
        this.founder = founder;
        this.belief = new Belief(club.reader.network().locks(), ALLOWANCE);
        this.store = club.stores.sibling();

        this.node = open();
    }

    private LedgerNode open() {
        LedgerNode opened = new LedgerNode(
                new LedgerNode.Setup(club.reader, identity.signer, store, founder, limits(belief), this));
        opened.observe(statement -> club.took(this, statement));
        return opened;
    }

    public static TrustLimits limits(Belief belief) {
        return new TrustLimits(
                belief,
                new RiskAccount(belief, RiskAccount.Changes.NONE),
                peer -> TrustLimits.ofAdmission(belief.terms().rules(), RATE));
    }

    public long now() {
        return club.now() + clockErrorMillis;
    }

    public Ledger ledger() {
        return node.history().ledger();
    }

    public Ledger firm() {
        return node.history().firm();
    }

    public Slots slots() {
        return node.history().slots();
    }

    public boolean holds(Hash statement) {
        return node.archive().holds(statement);
    }

    public LedgerNode node() {
        return node;
    }

    public HeapStore store() {
        return store;
    }

    public Belief belief() {
        return belief;
    }

    public History history() {
        return node.history();
    }

    public Office office() {
        return node.office();
    }

    /** The present term, as its ledgers have it. */
    public Term term() {
        return history().offices().present();
    }

    public boolean lists(PeerId peer) {
        return history().roll().isListed(peer);
    }

    public List<Member> neighbours() {
        return List.copyOf(links.keySet());
    }

    /** What was sent to peers without a node. A reader may clear it. */
    public List<Message> toOutsiders() {
        return toOutsiders;
    }

    /** The neighbours of the reconciliations that have failed. */
    public List<PeerId> failures() {
        return List.copyOf(failures);
    }

    @Override
    public String toString() {
        return "node_" + club.members.indexOf(this);
    }

    void setClockError(long millis) {
        clockErrorMillis = millis;
    }

    // ---- Inputs

    public <T> T call(Function<LedgerNode, T> input) {
        T result = input.apply(node);
        afterInput();
        return result;
    }

    public void run(Consumer<LedgerNode> input) {
        input.accept(node);
        afterInput();
    }

    private void afterInput() {
        club.tookInput(this);
        long millis = node.wakeMillis();
        if (millis < alarmMillis) {
            alarmMillis = millis;
            club.at(Math.max(millis, now()) - clockErrorMillis, () -> {
                if (alarmMillis == millis) {
                    alarmMillis = Long.MAX_VALUE;
                    run(own -> own.wake(now()));
                }
            });
        }
    }

    public Hash pay(Member payee, long micros) {
        return call(own -> own.pay(payee.id, micros, now()));
    }

    public Statement lock(Member provider, long micros) {
        return submit(identity.lock(ledger().head(id), provider.id, micros, now()));
    }

    public Statement submit(Statement statement) {
        call(own -> own.submit(statement.struct(), now()));
        return statement;
    }

    public Service serve(Statement lock, long totalMicros) {
        return call(own -> own.serving().serve(lock.id(), totalMicros, now()));
    }

    /** A peer without a node pushes statements, and answers nothing. */
    public void tell(PeerId from, List<Statement> statements) {
        tell(from, new Message(new Place(0, from, 0), false, new Message.News(statements, List.of())));
    }

    public void tell(PeerId from, Message message) {
        if (outsiders.add(from)) {
            node.links().linkUp(from, now());
        }
        run(own -> own.links().receive(from, message, now()));
    }

    public void dropOutsiders() {
        outsiders.forEach(peer -> run(own -> own.links().linkDown(peer, now())));
        outsiders.clear();
    }

    void linkUp(Member other) {
        run(own -> own.links().linkUp(other.id, now()));
    }

    /** @param witnesses the next steward first */
    public Hash propose(List<PeerId> witnesses, boolean isForced) {
        return call(own -> own.office().propose(witnesses, isForced, now()));
    }

    /** Asks to be appointed, under a new key. */
    public Hash appoint(List<PeerId> witnesses, boolean isForced) {
        return call(own -> own.office().appoint(witnesses, this + " at " + now(), isForced, now()));
    }

    public void admit(PeerId member) {
        run(own -> own.office().admit(List.of(member), Club.GRANT, now()));
    }

    public void remove(PeerId member, boolean isExpulsion) {
        run(own -> own.office().remove(List.of(member), isExpulsion, now()));
    }

    /** The owner chooses a change of steward now, or with null the founder. */
    public void follow(@Nullable Hash term) {
        follow(term, office().nextChoiceMillis(now()));
    }

    void follow(@Nullable Hash term, long chosenMillis) {
        run(own -> own.office().follow(choice(term).at(chosenMillis), now()));
    }

    public Choice choice(@Nullable Hash term) {
        return new Choice(new Appointment(founder, Club.KEY.id()), term, 0);
    }

    public Backup backup() {
        return new Backup(store.copy(), copy(belief));
    }

    /** A real host keeps the limits in the node's store. */
    private Belief copy(Belief original) {
        long nowSeconds = now() / Club.SECOND;
        Belief copy = new Belief(original.terms(), ALLOWANCE);
        RiskAccount account = limits(copy).account();
        for (PeerId peer : original.known()) {
            copy.deal(peer, original.dealtMicros(peer, nowSeconds), nowSeconds);
            account.restoreLoss(peer, original.lostMicros(peer, nowSeconds), nowSeconds);
        }
        original.excluded().forEach(account::restoreConviction);
        original.risked()
                .forEach(
                        lock -> account.restoreWhole(lock, original.riskOf(lock).orElseThrow()));
        return copy;
    }

    /** Starts a new process on the same store, without links. */
    public void restart() {
        start(backup(), false);
    }

    public void restore(Backup backup) {
        club.isolate(this);
        belief = copy(backup.belief());
        start(backup, true);
    }

    private void start(Backup backup, boolean isRestored) {
        club.isolate(this);
        outsiders.clear();
        store = backup.store().copy();

        node = open();
        if (isRestored) {
            node.restored();
            club.spectator.restored(this);
        }
        run(own -> own.wake(now()));
    }

    @Override
    public void send(PeerId neighbour, Message message) {
        boolean arrives = club.carries();
        Member to = club.byId.get(neighbour);
        Wire wire = links.get(to);
        if (to == null) {
            toOutsiders.add(message);
        } else if (wire != null && arrives) {
            club.at(club.now() + wire.delayMillis, () -> {
                if (wire.equals(links.get(to))) {
                    to.deliver(id, message);
                }
            });
        } else if (club.hasVisits() && arrives) {
            club.at(club.now() + club.visitDelayMillis(message), () -> {
                to.node.links().visit(id, to.now());
                to.deliver(id, message);
            });
        }
    }

    @Override
    public void reconciliationFailed(PeerId neighbour) {
        failures.add(neighbour);
    }

    private void deliver(PeerId from, Message message) {
        if (club.encodes()) {
            node.links().receive(from, MessageCodec.encode(message), now());
        } else {
            node.links().receive(from, message, now());
        }
        afterInput();
    }
}
