package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.exchange.Exchange;
import io.omerta.protocol.v3.exchange.Message;
import io.omerta.protocol.v3.exchange.Transport;
import io.omerta.protocol.v3.exchange.Urgency;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.OfOffice;
import io.omerta.protocol.v3.ledger.Fact.SignOff;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One node's ledger, as a state machine without I/O, clock or threads. The host passes the time with each input, and calls {@link #wake}
 * after it has built the node and whenever {@link #wakeMillis} has come. Each input may change that time. Further inputs come
 * through its {@link Links}, {@link Serving} and {@link Office}.
 */
public final class LedgerNode {
    /**
     * @param store empty, or that of an earlier run of this node
     * @param founder whom an empty store takes for the steward until a member list reaches the ledger
     */
    public record Setup(
            Reader reader, Signer signer, Store store, PeerId founder, TrustLimits limits, Transport transport) {}

    private final PeerId self;
    private final Reader reader;
    private final Author author;
    private final Archive archive;
    private final History history;
    private final Follower follower;
    private final Memberships memberships;
    private final Exchange exchange;
    private final Intake intake;
    private final Payer payer;

    private final Map<Role, Duty> duties = new LinkedHashMap<>();
    private final Lodgers lodgers;
    private final Map<Role, Boolean> abstentions;
    private final Provider provider;
    private final WitnessChoice witnessChoice;
    private final Restore restore;
    private final Links links;
    private final Serving serving;
    private final Office office;
    private final Spreading spreading;
    private final Signers signers = new Signers();
    private final List<Watcher> watchers = new ArrayList<>(0);

    private Consumer<Statement> observer = statement -> {};
    private boolean hasSigned;
    private boolean isSilent;
    private boolean haveOfficesChanged;
    private long rollChanges = -1;
    private long wakeMillis = Long.MIN_VALUE;

    public LedgerNode(Setup setup) {
        Store store = setup.store();
        Network network = setup.reader().network();
        RuleSet rules = network.locks().rules();
        Wiring wiring = new Wiring(setup.transport());
        this.self = setup.signer().peerId();
        this.reader = setup.reader();
        this.author = new Author(reader, setup.signer());
        this.archive = new Archive(store, reader);
        this.history = new History(
                store, network.ledger(), LedgerList.founding(setup.founder()).members(), self, wiring);
        Predicate<PeerId> isListed = history.roll()::isListed;
        this.follower = new Follower(author, history);
        this.memberships = new Memberships(self, history, archive, follower);
        this.restore = new Restore(self, store, history);
        this.exchange = new Exchange(self, archive, isListed, wiring);
        this.intake = new Intake(self, network, store, history, archive, isListed, wiring);
        this.links = new Links(self, reader, exchange, intake, new Visitors(isListed), this::wake);
        this.spreading = new Spreading(self, rules, history, exchange, links);
        this.payer = new Payer(author, store, history, archive, () -> !isSilent);
        Steward steward = new Steward(rules, author, store, history, archive, restore);
        duties.put(Role.PAYER, payer);
        duties.put(Role.WITNESS, new Witness(rules, author, store, history, restore, steward));
        duties.put(Role.STEWARD, steward);
        this.lodgers = new Lodgers(reader, history, archive);
        this.abstentions = store.summary("duties.abstentions", Codec.of(Role.class), Codec.FLAG);
        this.provider = new Provider(
                self, network, store, history, id -> archive.statement(id).lock(), setup.limits(), isListed);
        this.witnessChoice = new WitnessChoice(rules, store, history);

        this.serving = new Serving(provider, this::expectLock, this::wake);
        this.office = new Office(
                author, reader.hasher(), history, steward, follower, witnessChoice, restore, this::publish, this::wake);
    }

    public Links links() {
        return links;
    }

    public Serving serving() {
        return serving;
    }

    public Office office() {
        return office;
    }

    public Memberships memberships() {
        return memberships;
    }

    // ---- Inputs from the host

    /** {@link Long#MAX_VALUE} if nothing is due before the next input. */
    public long wakeMillis() {
        return wakeMillis;
    }

    public void wake(long nowMillis) {
        links.endVisits(nowMillis);
        intake.act(nowMillis);
        long next;
        do {
            hasSigned = false;
            if (haveOfficesChanged) {
                haveOfficesChanged = false;
                witnessChoice.termChanged();
            }
            if (!isSilent) {
                follower.act(statement -> publish(statement, nowMillis));
            }
            next = lodgers.act(statement -> publish(statement, nowMillis), nowMillis);
            for (Map.Entry<Role, Duty> duty : duties.entrySet()) {
                // A silent payer still notes what it owes.
                if (!abstentions.containsKey(duty.getKey()) && (!isSilent || duty.getKey() == Role.PAYER)) {
                    next = Math.min(next, duty.getValue().act(statement -> publish(statement, nowMillis), nowMillis));
                }
            }
        } while (hasSigned);
        next = Math.min(next, Math.min(provider.act(nowMillis), intake.nextMillis()));
        if (rollChanges != history.roll().changes()) {
            rollChanges = history.roll().changes();
            spreading.listChanged(nowMillis);
        }
        spreading.act(nowMillis);
        boolean waits = office.dutiesWait();
        exchange.setLacking(office.lags() || waits, nowMillis);
        wakeMillis = Math.min(next, exchange.act(nowMillis));
        if (waits && !office.dutiesWait()) {
            // The last answer had waited for its turn, so the duties have not seen it.
            wakeMillis = nowMillis;
        }
    }

    /**
     * Says that the store comes from a backup; call it before any other input. The node then acts in no office until it has reconciled
     * with a peer, and as the sole witness decides nothing until it has with its {@link Office#unheardPeers}. Payments need not wait, and a
     * provider charges its limits for the locks that it may have served.
     */
    public void restored() {
        provider.restored();
        restore.begin();
    }

    /** When the node first ran after its latest restore; null if it has had none. */
    public @Nullable Long restoredMillis() {
        return provider.restoredMillis();
    }

    /** From now on this object signs nothing by itself. The next one on its store does what is left to do. */
    public void fallSilent() {
        isSilent = true;
    }

    // ---- Paying

    /** The fee of the next entry, and the few that the account keeps. */
    public long keptMicros() {
        return payer.keptMicros();
    }

    /** The most that one more payment or lock may take. The account keeps enough for a few fees. */
    public long spendableMicros() {
        return payer.spendableMicros();
    }

    /** Why the node begins no payment or rental now. It takes the statements of others in any case, or histories would differ. */
    public Optional<String> backlogRefusal() {
        int unsealed = history.slots().unsealed().size();
        return unsealed < UnsealedSlots.SLOTS_MAX ? Optional.empty() : Optional.of(UnsealedSlots.advice(unsealed));
    }

    public RuleSet rules() {
        return reader.network().locks().rules();
    }

    /** The most that one more payment or lock of any account may take. */
    public static long spendableMicros(History history, PeerId account) {
        return Payer.spendableMicros(history, account);
    }

    /**
     * Signs a payment, and returns its id.
     *
     * @throws IllegalArgumentException if the amount is not between 1 and {@link #spendableMicros}
     * @throws IllegalStateException with a {@link #backlogRefusal}
     */
    public Hash pay(PeerId payee, long amountMicros, long nowMillis) {
        return pay(payee, amountMicros, null, nowMillis);
    }

    /** The same with a {@link Fact.Payment#request}. */
    public Hash pay(PeerId payee, long amountMicros, @Nullable Hash request, long nowMillis) {
        if (amountMicros < 1 || amountMicros > spendableMicros()) {
            throw new IllegalArgumentException("cannot pay " + amountMicros
                    + " micro-credits: a payment is at least 1, and the account can spend " + spendableMicros());
        }
        backlogRefusal().ifPresent(why -> {
            throw new IllegalStateException(why);
        });
        Statement payment = author.payment(payer.head(), payee, amountMicros, nowMillis, request);
        publish(payment, nowMillis);
        wake(nowMillis);
        links.tellParty(payee, payment);
        return payment.id();
    }

    /** The field {@code before} of the account's next lock. */
    public Hash before() {
        return author.before(payer.head());
    }

    /**
     * Offers a signed lock or closing that a session has made or received. A stranger's lock is taken only if it counts.
     *
     * @return the statement of its id, if the node now holds one
     */
    public Optional<Statement> hear(Struct signed, long nowMillis) {
        Optional<Statement> read = reader.read(signed, intake::refuse);
        if (read.isPresent() && !archive.holds(read.get().id())) {
            intake.offerOfSession(read.get(), nowMillis);
            wake(nowMillis);
        }
        return read.map(Statement::id).filter(archive::holds).map(archive::statement);
    }

    /**
     * Offers any statement as if this node had signed it, so no limit for strangers applies.
     *
     * @return its id, if the node now holds it
     */
    public Optional<Hash> submit(Struct signed, long nowMillis) {
        Optional<Statement> statement = reader.read(signed, intake::refuse);
        statement.ifPresent(read -> intake.offer(read, self, nowMillis));
        wake(nowMillis);
        return statement.map(Statement::id).filter(archive::holds);
    }

    /** Notes a receipt that a session has signed, so that the lock is released for no less. */
    public void receiptSigned(Hash lock, long totalMicros) {
        if (payer.receiptSigned(lock, totalMicros)) {
            wakeMillis = 0;
        }
    }

    // ---- For experiments

    /** The node signs nothing by itself in these roles, also after a restart, and does its duty again in the others. */
    public void abstain(Set<Role> roles, long nowMillis) {
        abstentions.clear();
        roles.forEach(role -> abstentions.put(role, true));
        wake(nowMillis);
    }

    /** From now on these members testify on this node's history, as their own nodes would. */
    public void lodge(List<Signer> witnesses, long nowMillis) {
        lodgers.set(witnesses);
        wake(nowMillis);
    }

    /** Takes statements that a node with the same {@link Reader} has taken, as if this one had signed them. */
    public void share(List<Statement> statements, long nowMillis) {
        statements.stream()
                .filter(statement -> !archive.holds(statement.id()))
                .forEach(statement -> intake.offer(statement, self, nowMillis));
        wake(nowMillis);
    }

    // ---- Reading

    /** Sets who is told of each statement that the node takes. It must not call the node's inputs. */
    public void observe(Consumer<Statement> taken) {
        observer = taken;
    }

    public void watch(Watcher watcher) {
        watchers.add(watcher);
    }

    /** For reading only: statements must come through this node's inputs. */
    public History history() {
        return history;
    }

    /** For reading only. */
    public Archive archive() {
        return archive;
    }

    /** How many statements were refused since the start, for each reason that has occurred. */
    public Map<Refusal, Long> refusals() {
        return intake.refusals();
    }

    /** How many new statements of each signer the node has taken on the last day with any. A member that exhausts the node stands out. */
    public Map<PeerId, Integer> signers() {
        return signers.counts();
    }

    /** The statements in the waiting room. */
    public int waitingStatements() {
        return intake.waiting();
    }

    // ---- Between the parts

    private void expectLock(long nowMillis) {
        if (spreading.expectLock(nowMillis)) {
            wakeMillis = 0;
        }
    }

    private void publish(Statement statement, long nowMillis) {
        intake.offer(statement, self, nowMillis);
        if (!archive.holds(statement.id())) {
            throw new IllegalStateException(
                    "the node has refused its own " + statement + "; its key may not match its id");
        }
        hasSigned = true;
    }

    /** Carries what one part reports to the parts that need it. */
    private final class Wiring implements History.Observer, Intake.Listener, Transport {
        private final Transport transport;

        Wiring(Transport transport) {
            this.transport = transport;
        }

        @Override
        public void slotChanged(Slot slot) {
            for (Duty duty : duties.values()) {
                duty.slotChanged(slot);
            }
            lodgers.slotChanged(slot);
            for (Watcher watcher : watchers) {
                watcher.slotChanged(slot);
            }
            if (slot.isOutcome()) {
                provider.changed(requireNonNull(slot.entry()));
            }
        }

        @Override
        public void contested() {
            spreading.raise(Urgency.CRITICAL);
        }

        @Override
        public void decided() {
            spreading.raise(Urgency.AWAITED);
        }

        @Override
        public void officesChanged() {
            haveOfficesChanged = true;
            duties.values().forEach(Duty::officesChanged);
            lodgers.officesChanged();
        }

        @Override
        public void recounted(Entry entry) {
            provider.changed(entry.origin().id());
            for (Watcher watcher : watchers) {
                watcher.recounted(entry);
            }
        }

        @Override
        public void displaced(Entry entry) {
            payer.slotChanged(entry.slot());
        }

        @Override
        public void testimonyMatters(Hash testimony, boolean matters) {
            archive.setReconciled(testimony, matters);
        }

        @Override
        public void taken(Statement statement, Fact fact, PeerId from, long nowMillis) {
            boolean isFetched = links.isFetching();
            witnessChoice.taken(fact, isFetched, nowMillis);
            provider.taken(statement, fact, nowMillis);
            spreading.taken(statement, fact, from, isFetched, nowMillis);
            if (fact instanceof OfOffice office && !isFetched) {
                Stream.concat(
                                office.needs().money().stream(),
                                office instanceof SignOff off ? off.ids().stream() : Stream.empty())
                        .filter(id -> !archive.holds(id))
                        .forEach(id -> exchange.want(from, id));
            }
            boolean isOld = isFetched && archive.rank(statement.id()) * Millis.MINUTE < nowMillis - Millis.DAY;
            if (!isOld) {
                signers.count(statement.signer(fact), nowMillis);
            }
            for (Watcher watcher : watchers) {
                watcher.taken(fact, from.equals(self) && !isFetched, nowMillis);
            }
            observer.accept(statement);
        }

        @Override
        public void missing(Hash id, PeerId from) {
            exchange.want(from, id);
        }

        @Override
        public void overflowed(PeerId from, long nowMillis) {
            if (exchange.isLinked(from)) {
                exchange.reconcile(from, nowMillis);
            }
        }

        @Override
        public void send(PeerId neighbour, Message message) {
            transport.send(neighbour, message);
        }

        @Override
        public void reconciled(PeerId neighbour, boolean isComplete) {
            if (isComplete) {
                restore.answered(neighbour);
            }
            transport.reconciled(neighbour, isComplete);
        }

        @Override
        public void reconciliationFailed(PeerId neighbour) {
            transport.reconciliationFailed(neighbour);
        }
    }
}
