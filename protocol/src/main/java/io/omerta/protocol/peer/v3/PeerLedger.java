package io.omerta.protocol.peer.v3;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.members.KeptList;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Invariant;
import io.omerta.protocol.money.InvariantViolation;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.v3.exchange.Message;
import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.TrustLimits;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LedgerNode} as the ledger of a peer. It is woken only when the node has something due, so an idle peer has no timer. Mutable; owned by
 * one thread.
 *
 * <p>{@link #start} only reads, and the node acts from the next input on. So a host can start a second peer on the store to read it, or
 * to compact the journal.
 */
public final class PeerLedger {
    /** The {@link #tickDueMillis} of a ledger that waits for nothing. */
    public static final long NO_TICK = Long.MAX_VALUE;

    private final LedgerSetup setup;
    private final PeerId self;
    private final InputTime clock = new InputTime();
    private final StoredTrust trust;
    private final LedgerNode node;
    private final Deals deals;
    private final Sightings sightings;
    private final MemberCommands commands;
    private final Migrating migrating;

    private final LedgerNatives natives;
    private final Readings readings;

    private @Nullable BiConsumer<PeerId, Parcel> sender;
    private long memberMicros;
    private boolean isActing;
    private KeptList kept = KeptList.NONE;
    private long memberChanges = -1;
    private long messagesSent;

    PeerLedger(LedgerSetup setup, NodeIdentity identity, MoneyObserver observer) {
        this.setup = setup;
        this.self = identity.peerId();
        this.trust = new StoredTrust(setup);
        this.memberMicros = setup.memberMicros();
        TrustLimits limits = new TrustLimits(
                trust.belief(), trust.account(), member -> trust.isSetByOwner(member) ? 0 : memberMicros);
        this.node = new LedgerNode(new LedgerNode.Setup(
                setup.reader(), identity.signer(), setup.store(), setup.founder(), limits, this::send));
        this.deals = new Deals(setup.store());
        this.sightings =
                new Sightings(setup.rules(), setup.store(), node.history().roll()::isListed, clock);
        this.commands = new MemberCommands(identity, node, setup, sightings, clock);
        this.migrating = new Migrating(setup.reader(), identity, node);
        this.natives = new LedgerNatives(identity, new Sales(setup, node, deals, trust, observer, clock));
        this.readings = new Readings(identity, node, deals, trust, setup.store());
        node.observe(statement -> {
            noteSpending(statement);
            observer.heard(statement.struct());
            setup.observer().taken(statement);
        });
    }

    /** For reading only: statements must come through the peer's inputs. */
    public LedgerNode node() {
        return node;
    }

    public Readings readings() {
        return readings;
    }

    /** The listed neighbours, those seen most first. */
    public List<PeerId> listedNeighbours() {
        return sightings.neighbours();
    }

    /** The witnesses that this steward has removed and not named since. No place is filled with them. */
    public List<PeerId> removedWitnesses() {
        return commands.removedWitnesses();
    }

    /** Messages of the exchange since the start. */
    public long messagesSent() {
        return messagesSent;
    }

    // ---- The owner's commands

    /** Begins to exchange statements with a peer, which need not be a neighbour. */
    public void reconcile(PeerId peer) {
        if (!peer.equals(self)) {
            node.links().visit(peer, clock.millis());
            node.links().reconcile(peer, clock.millis());
        }
    }

    /** Carries a command out at once. */
    public void obey(LedgerCommand command) {
        setup.observer().obeying(command);
        try {
            carryOut(command, clock.millis());
        } catch (IllegalStateException | IllegalArgumentException refusal) {
            setup.observer().refused(String.valueOf(refusal.getMessage()));
        }
    }

    private void carryOut(LedgerCommand command, long nowMillis) {
        if (command instanceof LedgerCommand.Pay pay) {
            setup.observer().paid(pay.payee(), pay.micros(), readings.requests().pay(pay, nowMillis));
        } else if (command instanceof LedgerCommand.Grant grant) {
            node.office().admit(List.of(grant.member()), grant.micros(), nowMillis);
        } else if (command instanceof LedgerCommand.Add add) {
            node.office().add(add.member(), add.totalMicros(), nowMillis);
        } else if (command instanceof LedgerCommand.Carry carry) {
            migrating.carry(carry, nowMillis);
        } else if (command instanceof LedgerCommand.Reprice price) {
            LedgerSetup.requirePrices(price.rateMicros(), price.memberMicros());
            memberMicros = price.memberMicros();
            trust.reprice(price.rateMicros(), clock.seconds());
        } else if (command instanceof LedgerCommand.Abstain abstain) {
            node.abstain(abstain.roles(), nowMillis);
        } else if (command instanceof LedgerCommand.Publish publish) {
            if (setup.reader()
                    .read(publish.statement(), refusal -> {})
                    .flatMap(read -> node.submit(read.struct(), nowMillis))
                    .isEmpty()) {
                setup.observer()
                        .refused(
                                "the node has not taken the statement: it is invalid, not due, or names what the node lacks");
            }
        } else if (command instanceof LedgerCommand.Send send) {
            requireNonNull(sender)
                    .accept(send.to(), new Parcel.Bytes(node.links().encodeNews(send.to(), send.statements())));
        }
    }

    private void send(PeerId to, Message message) {
        messagesSent++;
        requireNonNull(sender).accept(to, new MessageParcel(setup.reader(), message));
    }

    /** The allowance for paying ahead follows what this node has paid for rentals, without advances that may have bought nothing. */
    private void noteSpending(Statement statement) {
        if (statement.kind() == Kind.CLOSING
                && node.history().fact(statement.id()) instanceof Fact.Outcome outcome
                && outcome.lock().account().equals(self)
                && node.history().slots().candidates(outcome.slot()).size() == 1) {
            trust.spend(
                    Math.max(
                            0,
                            outcome.totalMicros()
                                    - trust.atRiskMicros(outcome.lock().id())),
                    Math.min(clock.seconds(), outcome.lock().dueSeconds()));
        }
    }

    // ---- Inputs

    /** Sets where the messages of the next inputs go. They must leave only when the store's changes are durable. */
    public void sendWith(BiConsumer<PeerId, Parcel> next) {
        sender = next;
    }

    /**
     * The first input. Times are by the host's clock, which may be set back.
     *
     * @param ofJournal what {@link #listToKeep} has given last
     */
    public void start(KeptList ofJournal, long nowMillis) {
        kept = ofJournal;
        clock.set(nowMillis);
    }

    /** Precedes every other input after the start. */
    public void advance(long nowMillis) {
        clock.set(nowMillis);
        if (!isActing) {
            begin();
        }
        trust.advance(clock.seconds());
        readings.advance();
    }

    private void begin() {
        isActing = true;
        trust.start(setup.introducedMicros(), clock.seconds());
        if (LedgerSetup.takeRestoredMark(setup.store())) {
            node.restored();
        }
        if (kept.appointment() != null && node.history().follows().origin() == null) {
            node.history()
                    .follow(LedgerList.origin(kept.appointment(), setup.reader().hasher()));
        }
        if (kept.list() != null
                && !node.archive().holds(kept.list().id(setup.reader().hasher()))) {
            var unused = node.submit(MemberList.CODEC.toStruct(kept.list()), clock.millis());
        }
        node.wake(clock.millis());
    }

    /** When the host is to call {@link #tick} next, or {@link #NO_TICK}. Any input may change it. */
    public long tickDueMillis() {
        return isActing ? node.wakeMillis() : clock.millis();
    }

    public void tick(long nowMillis) {
        node.wake(nowMillis);
    }

    /** Once a day: the ledger may forget which locks belong to sessions other than these. */
    public void forgetOld(Supplier<Set<Hash>> rememberedSessions) {
        if (!deals.all().isEmpty()) {
            Set<Hash> sessions = rememberedSessions.get();
            deals.forget(
                    deal -> clock.seconds() > deal.lock().serveUntilSeconds() && !sessions.contains(deal.session()));
        }
        trust.save(clock.seconds());
        sightings.save();
    }

    public void join(PeerId neighbour, long nowMillis) {
        sightings.join(neighbour);
        node.links().linkUp(neighbour, nowMillis);
    }

    public void leave(PeerId neighbour) {
        sightings.leave(neighbour);
        node.links().linkDown(neighbour, clock.millis());
    }

    public void receive(PeerId from, Parcel payload, long nowMillis) {
        node.links().visit(from, nowMillis);
        Message message = MessageParcel.messageIn(payload, setup.reader());
        if (message == null) {
            node.links().receive(from, payload.bytes(), nowMillis);
        } else {
            node.links().receive(from, message, nowMillis);
        }
    }

    /** Returns why the command has had no effect. */
    public Optional<String> obey(MemberCommand command) {
        return commands.obey(command);
    }

    /** Call it after each input. Tells the observer of a change of the {@link #members}, and gives a member list that the journal lacks. */
    public Optional<KeptList> listToKeep() {
        if (!isActing || memberChanges == node.memberships().changes()) {
            return Optional.empty();
        }
        memberChanges = node.memberships().changes();
        setup.observer().membersChanged();
        if (node.office().isSteward()) {
            sightings.note(node.history().roll().listed());
        }
        MemberList list = node.memberships().list();
        if (list == null || list.equals(kept.list())) {
            return Optional.empty();
        }
        kept = new KeptList(list.appointment(), list);
        return Optional.of(kept);
    }

    /** The owner replaces the trust limit of a peer. */
    public void trust(PeerId peer, long micros) {
        trust.setByOwner(peer, micros, clock.seconds());
        node.serving().writeOffCredit(peer);
    }

    // ---- Sessions

    LedgerNatives natives() {
        return natives;
    }

    /** All native functions of the built-in transactions. */
    public NativeLibrary natives(ComputePort machines) {
        return natives.library(machines);
    }

    // ---- Reading

    /** The same object until something changes. A store of release 0.5 lacks its member list until the node acts. */
    public Membership members() {
        return isActing || node.memberships().list() != null
                ? node.memberships().present()
                : kept.membership();
    }

    /** Whether a term that is not forced might never begin, or would leave payments waiting. */
    public boolean needsForce() {
        return commands.needsForce();
    }

    /** The same for a simulation, in which a witness can be in reach without being a neighbour. */
    public boolean needsForce(Predicate<PeerId> isInReach) {
        return commands.needsForce(isInReach);
    }

    /** The time of the latest input. */
    public long nowSeconds() {
        return clock.seconds();
    }

    /** What counts here, and so may be spent. */
    public Settled counted() {
        return new Balances(node.history(), node.history().ledger());
    }

    /** The part of it that is firm. */
    public Settled firm() {
        return new Balances(node.history(), node.history().firm());
    }

    public Stream<PeerId> accounts() {
        return node.history().ledger().accounts().keySet().stream();
    }

    public Optional<MoneyLock> lock(Hash id) {
        return natives.statementOfLock(id).map(Statement::lock);
    }

    /** How many locks take room on the heap. */
    public int heldLocks() {
        return deals.all().size();
    }

    public Wallet wallet() {
        return readings.wallets().wallet(clock.seconds());
    }

    /** The trust limits and what is at risk. Callers use only its queries. */
    public Belief belief() {
        return trust.belief();
    }

    /** The trusted peers, and then the members that admission has made trusted: the witnesses and the listed neighbours. */
    public List<PeerId> meters() {
        return Stream.of(
                        belief().mostBelieved(clock.seconds()),
                        node.history().members().witnesses(),
                        sightings.neighbours())
                .flatMap(List::stream)
                .filter(peer -> !peer.equals(self) && !belief().isExcluded(peer))
                .distinct()
                .toList();
    }

    /** Those to which a host keeps links: the other witnesses, and the next members that a restored sole witness waits for. */
    public List<PeerId> neededPeers() {
        return Stream.concat(
                        node.history().members().witnesses().stream(),
                        node.office().unheardPeers().stream().limit(Members.WITNESSES_MAX))
                .filter(peer -> !peer.equals(self))
                .toList();
    }

    /** A neighbour's weight among the others: its trust limit, capped so that one large partner does not decide alone. */
    public long weightMicros(PeerId neighbour) {
        return Math.min(ProtocolRule.INTRODUCED_TRUST.standard(), belief().believedMicros(neighbour, clock.seconds()));
    }

    /**
     * {@link #checkInvariants} for simulations, whose results are void after a violation.
     *
     * @param owner of this ledger, for the message
     * @throws IllegalStateException with the first violation
     */
    public void requireInvariants(String owner) {
        List<InvariantViolation> violations = checkInvariants();
        if (!violations.isEmpty()) {
            throw new IllegalStateException(owner + ": " + violations.get(0).message());
        }
    }

    /** Empty unless the ledger's code has a defect. Reads the whole history. */
    public List<InvariantViolation> checkInvariants() {
        History history = node.history();
        try {
            Audit.of(history.ledger(), history.terms());
            Audit.of(history.firm(), history.terms());
            return List.of();
        } catch (IllegalStateException broken) {
            return List.of(new InvariantViolation(Invariant.MONEY_ADDS_UP, String.valueOf(broken.getMessage())));
        }
    }
}
