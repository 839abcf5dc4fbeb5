package io.omerta.protocol.peer.v3;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.members.ListProposal;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Invariant;
import io.omerta.protocol.money.InvariantViolation;
import io.omerta.protocol.money.MoneyEffects;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.money.ProviderView;
import io.omerta.protocol.money.SessionCalls;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.exchange.Message;
import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.TrustLimits;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LedgerNode} as the ledger of a peer. It is woken only when the node has something due, so an idle peer has no timer.
 *
 * <p>{@link #start} only reads, and the node acts from the next input on. So a host can start a second peer on the store to read it, or
 * to compact the journal.
 */
public final class V3Ledger implements PeerLedger {
    private final V3Setup setup;
    private final PeerId self;
    private final InputTime clock = new InputTime();
    private final StoredTrust trust;
    private final LedgerNode node;
    private final Deals deals;
    private final MemberLists lists;
    private final Restoring restoring;
    private final Migrating migrating;
    private final Sales sales;
    private final V3Natives natives;
    private final Readings readings;

    private @Nullable MoneyEffects effects;
    private long memberMicros;
    private boolean isActing;
    private long messagesSent;
    private long statementsSent;

    V3Ledger(V3Setup setup, NodeIdentity identity, MoneyObserver observer) {
        this.setup = setup;
        this.self = identity.peerId();
        this.trust = new StoredTrust(setup);
        this.memberMicros = setup.memberMicros();
        TrustLimits limits = new TrustLimits(
                trust.belief(), trust.account(), member -> trust.isSetByOwner(member) ? 0 : memberMicros);
        this.node = new LedgerNode(new LedgerNode.Setup(
                setup.reader(), identity.signer(), setup.store(), setup.founder(), limits, this::send));
        this.deals = new Deals(setup.store());
        this.lists = new MemberLists(self, node, setup, clock);
        this.restoring = new Restoring(self, node, setup.store(), clock);
        this.migrating = new Migrating(setup.reader(), identity, node);
        this.sales = new Sales(setup, node, deals, trust, observer, clock);
        this.natives = new V3Natives(identity, sales);
        this.readings = new Readings(self, node, deals, trust, setup.store());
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
        return lists.neighbours();
    }

    /** The witnesses that this steward has removed and not named since. No place is filled with them. */
    public List<PeerId> removedWitnesses() {
        return lists.removedWitnesses();
    }

    /** Messages of the exchange since the start. */
    public long messagesSent() {
        return messagesSent;
    }

    /** The statements in them. */
    public long statementsSent() {
        return statementsSent;
    }

    // ---- Inputs that only this ledger has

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
            node.office().admit(grant.member(), grant.micros(), nowMillis);
        } else if (command instanceof LedgerCommand.Add add) {
            node.office().add(add.member(), add.totalMicros(), nowMillis);
        } else if (command instanceof LedgerCommand.Carry carry) {
            migrating.carry(carry, nowMillis);
        } else if (command instanceof LedgerCommand.ConfirmRestore) {
            restoring.end();
            node.office().confirmRestore(nowMillis);
        } else if (command instanceof LedgerCommand.AbandonLostHeads) {
            lists.abandonLostHeads();
        } else if (command instanceof LedgerCommand.Reprice price) {
            V3Setup.requirePrices(price.rateMicros(), price.memberMicros());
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
            requireNonNull(effects)
                    .send(send.to(), new Parcel.Bytes(node.links().encodeNews(send.to(), send.statements())));
        }
    }

    private void send(PeerId to, Message message) {
        messagesSent++;
        statementsSent += message.body().statements().size();
        requireNonNull(effects).send(to, new MessageParcel(setup.reader(), message));
    }

    /** The allowance for paying ahead follows what this node has paid for rentals. */
    private void noteSpending(Statement statement) {
        if (statement.kind() == Kind.CLOSING
                && node.history().fact(statement.id()) instanceof Fact.Outcome outcome
                && outcome.lock().account().equals(self)
                && node.history().slots().candidates(outcome.slot()).size() == 1) {
            trust.spend(
                    outcome.totalMicros(),
                    Math.min(clock.seconds(), outcome.lock().dueSeconds()));
        }
    }

    // ---- Inputs

    @Override
    public void writeTo(MoneyEffects next) {
        effects = next;
    }

    /** @throws IllegalArgumentException if the journal has the ledger of protocol v2 */
    @Override
    public void start(List<byte[]> entries, long nowMillis) {
        if (!entries.isEmpty()) {
            throw new IllegalArgumentException(
                    "the journal has a ledger of protocol v2, and this peer is set up for v3; start it with v2");
        }
        clock.set(nowMillis);
    }

    @Override
    public void resume(List<byte[]> laterEntries, long nowMillis) {
        start(laterEntries, nowMillis);
    }

    @Override
    public List<byte[]> lazyCheckpoint() {
        return List.of();
    }

    @Override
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
        restoring.begin(lists.members().listed());
        lists.follow();
    }

    @Override
    public long tickDueMillis() {
        return isActing ? Math.min(node.wakeMillis(), restoring.dueMillis()) : clock.millis();
    }

    @Override
    public void tick(long nowMillis) {
        node.wake(nowMillis);
        restoring.tick();
    }

    @Override
    public boolean ticksEveryMinute() {
        return false;
    }

    @Override
    public void forgetOld(Supplier<Set<Hash>> rememberedSessions) {
        if (!deals.all().isEmpty()) {
            Set<Hash> sessions = rememberedSessions.get();
            deals.forget(
                    deal -> clock.seconds() > deal.lock().serveUntilSeconds() && !sessions.contains(deal.session()));
        }
        trust.save(clock.seconds());
        lists.saveSeen();
    }

    @Override
    public void join(PeerId neighbour, long nowMillis) {
        lists.join(neighbour);
        restoring.join(neighbour);
        node.links().linkUp(neighbour, nowMillis);
    }

    @Override
    public void leave(PeerId neighbour) {
        lists.leave(neighbour);
        node.links().linkDown(neighbour, clock.millis());
    }

    @Override
    public void receive(PeerId from, Parcel payload, long nowMillis) {
        node.links().visit(from, nowMillis);
        Message message = MessageParcel.messageIn(payload, setup.reader());
        if (message == null) {
            node.links().receive(from, payload.bytes(), nowMillis);
        } else {
            node.links().receive(from, message, nowMillis);
        }
    }

    /** The node batches its own pushes. */
    @Override
    public boolean hasNews() {
        return false;
    }

    @Override
    public void announce(long nowMillis) {
        node.wake(nowMillis);
    }

    @Override
    public void follow(Membership members) {
        lists.set(members);
        if (isActing) {
            restoring.listed(members.listed());
            lists.follow();
        }
    }

    @Override
    public void listMembers(Set<PeerId> members) {
        lists.setUnsigned(members);
        if (isActing) {
            lists.follow();
        }
    }

    @Override
    public ListProposal.Answer propose(ListProposal proposal) {
        ListProposal.Answer answer = lists.propose(proposal);
        if (answer instanceof ListProposal.Amended) {
            restoring.end();
        }
        return answer;
    }

    @Override
    public void obeyed(MemberCommand command) {
        lists.obeyed(command);
    }

    @Override
    public void trust(PeerId peer, long micros) {
        trust.setByOwner(peer, micros, clock.seconds());
    }

    // ---- Sessions

    @Override
    public SessionCalls natives() {
        return natives;
    }

    @Override
    public ProviderView provider() {
        return sales;
    }

    // ---- Reading

    @Override
    public MoneyTerms terms() {
        return setup.terms();
    }

    @Override
    public long nowSeconds() {
        return clock.seconds();
    }

    /** A payment counts at once, whomever the node hears. */
    @Override
    public boolean isAwake() {
        return true;
    }

    @Override
    public Settled counted() {
        return new Balances(node.history(), node.history().ledger());
    }

    @Override
    public Settled firm() {
        return new Balances(node.history(), node.history().firm());
    }

    @Override
    public Stream<PeerId> accounts() {
        return node.history().ledger().accounts().keySet().stream();
    }

    @Override
    public Optional<MoneyLock> lock(Hash id) {
        return natives.statementOfLock(id).map(Statement::lock);
    }

    @Override
    public int heldLocks() {
        return deals.all().size();
    }

    @Override
    public Wallet wallet() {
        return readings.wallets().wallet(clock.seconds());
    }

    @Override
    public Wallet.Charges charges(List<Struct> locks) {
        return readings.wallets().charges();
    }

    @Override
    public Belief belief() {
        return trust.belief();
    }

    @Override
    public List<PeerId> anchors() {
        return trust.anchors(clock.seconds());
    }

    /** The trusted peers, and then the members that admission has made trusted: the witnesses and the listed neighbours. */
    @Override
    public List<PeerId> meters() {
        return Stream.of(belief().mostBelieved(clock.seconds()), neededPeers(), lists.neighbours())
                .flatMap(List::stream)
                .filter(peer -> !peer.equals(self) && !belief().isExcluded(peer))
                .distinct()
                .toList();
    }

    @Override
    public List<PeerId> neededPeers() {
        return node.history().members().witnesses().stream()
                .filter(witness -> !witness.equals(self))
                .toList();
    }

    @Override
    public long weightMicros(PeerId neighbour) {
        return Math.min(Anchors.INTRODUCED_MICROS, belief().believedMicros(neighbour, clock.seconds()));
    }

    /** Reads the whole history. */
    @Override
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
