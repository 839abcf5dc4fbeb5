package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.exchange.Download;
import io.omerta.protocol.v3.exchange.Exchange;
import io.omerta.protocol.v3.exchange.Message;
import io.omerta.protocol.v3.exchange.MessageCodec;
import io.omerta.protocol.v3.exchange.Transport;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One node's ledger, as a state machine without I/O, clock or threads. The host passes the time with each input, and calls {@link #wake}
 * after it has built the node and whenever {@link #wakeMillis} has come. Each input may change that time.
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
    private final NewestList newest;
    private final Exchange exchange;
    private final Intake intake;
    private final Payer payer;
    private final Splits splits;
    private final Steward steward;
    private final Map<Role, Duty> duties = new LinkedHashMap<>();
    private final Map<Role, Boolean> abstentions;
    private final Visitors visitors;
    private final Provider provider;
    private final WitnessChoice witnessChoice;
    private final Restore restore;
    private final Signers signers = new Signers();
    private final List<Watcher> watchers = new ArrayList<>(0);

    private @Nullable MessageCodec codec;

    private Consumer<Statement> observer = statement -> {};
    private boolean isReconciling;
    private boolean hasSigned;
    private boolean isSilent;
    private long wakeMillis = Long.MIN_VALUE;

    public LedgerNode(Setup setup) {
        Store store = setup.store();
        Network network = setup.reader().network();
        Wiring wiring = new Wiring(setup.transport());
        this.self = setup.signer().peerId();
        this.reader = setup.reader();
        this.author = new Author(reader, setup.signer());
        this.archive = new Archive(store, reader);
        this.history = new History(
                store, network.ledger(), LedgerList.founding(setup.founder()).members(), wiring);
        this.newest = new NewestList(self, history.members());
        this.exchange = new Exchange(self, archive, newest::isListed, wiring);
        this.intake = new Intake(self, network, store, history, archive, newest::isListed, wiring);
        this.visitors = new Visitors(newest::isListed);
        this.payer = new Payer(author, store, history, archive, () -> !isSilent);
        this.splits = new Splits(store, exchange::reconcileWithListed);
        this.steward = new Steward(author, store, history, archive, splits, this::maySign);
        duties.put(Role.PAYER, payer);
        duties.put(Role.WITNESS, new Witness(author, store, history, this::maySign));
        duties.put(Role.STEWARD, steward);
        this.abstentions = store.summary("duties.abstentions", Codec.of(Role.class), Codec.FLAG);
        this.provider = new Provider(self, network, store, history, archive, setup.limits(), newest::isListed);
        this.witnessChoice = new WitnessChoice(store, history);
        this.restore = new Restore(store);
    }

    // ---- Inputs from the host

    /** {@link Long#MAX_VALUE} if nothing is due before the next input. */
    public long wakeMillis() {
        return wakeMillis;
    }

    public void wake(long nowMillis) {
        endVisits(nowMillis);
        intake.act(nowMillis);
        long next;
        do {
            hasSigned = false;
            if (newest.handTo(history, archive)) {
                witnessChoice.listChanged();
            }
            restore.follows(newest.numberInForce());
            next = Millis.NEVER;
            for (Map.Entry<Role, Duty> duty : duties.entrySet()) {
                if (!abstentions.containsKey(duty.getKey())) {
                    next = Math.min(next, duty.getValue().act(statement -> publish(statement, nowMillis), nowMillis));
                }
            }
        } while (hasSigned);
        next = Math.min(next, Math.min(provider.act(nowMillis), intake.nextMillis()));
        exchange.setLacking(newest.isPending(), nowMillis);
        wakeMillis = Math.min(next, exchange.act(nowMillis));
        if (restore.follows(newest.numberInForce())
                || (splits.hasNewAnswer() && !abstentions.containsKey(Role.STEWARD))) {
            // The last answer had waited for its turn, so the duties have not seen it.
            wakeMillis = nowMillis;
        }
    }

    public void linkUp(PeerId peer, long nowMillis) {
        visitors.forget(peer);
        exchange.linkUp(peer, nowMillis);
        wake(nowMillis);
    }

    public void linkDown(PeerId peer, long nowMillis) {
        visitors.forget(peer);
        unlink(peer, nowMillis);
        wake(nowMillis);
    }

    /**
     * Lets a peer that is no neighbour exchange statements, until it has been silent for a minute. Call it before each
     * {@link #reconcile} with such a peer, and before each of its messages. For a neighbour it does nothing.
     */
    public void visit(PeerId peer, long nowMillis) {
        if (!exchange.isLinked(peer)) {
            exchange.linkVisitor(peer);
        } else if (!visitors.has(peer)) {
            return;
        }
        visitors.note(peer, nowMillis);
        // Not left to the next wake: a message that cannot be read brings none.
        endVisits(nowMillis);
    }

    /** Takes statements that a session has fetched from a peer, as if that had pushed them. */
    public void receive(PeerId from, List<ByteString> statements, long nowMillis) {
        visit(from, nowMillis);
        if (intake.reads(from, nowMillis)) {
            for (ByteString bytes : statements) {
                reader.read(bytes, intake::refuse).ifPresent(statement -> intake.offer(statement, from, nowMillis));
            }
            intake.hasRead(
                    from, statements.stream().mapToInt(ByteString::length).sum(), nowMillis);
        }
        wake(nowMillis);
    }

    /** Never throws, whatever the bytes are. */
    public void receive(PeerId from, byte[] message, long nowMillis) {
        if (codec == null) {
            codec = new MessageCodec(reader);
        }
        if (intake.reads(from, nowMillis)) {
            Optional<Message> read = codec.decode(message, intake::refuse);
            read.ifPresent(whole -> take(from, whole, nowMillis));
            intake.hasRead(from, Math.min(message.length, MessageCodec.MESSAGE_BYTES_MAX), nowMillis);
        }
    }

    /** Ignores a message whose link is down. */
    public void receive(PeerId from, Message message, long nowMillis) {
        if (intake.reads(from, nowMillis)) {
            take(from, message, nowMillis);
            intake.hasRead(from, message.body().bytes(), nowMillis);
        }
    }

    private void take(PeerId from, Message message, long nowMillis) {
        if (exchange.isLinked(from)) {
            isReconciling = message.body() instanceof Message.Answer;
            message.body().statements().forEach(statement -> intake.offer(statement, from, nowMillis));
            isReconciling = false;
            exchange.receive(from, message, nowMillis);
            wake(nowMillis);
        }
    }

    /** Gives the node the newest member list that the host has verified: at each start, and whenever there is a new one. */
    public void follow(LedgerList list, Predicate<PeerId> isListed, long nowMillis) {
        newest.set(list, isListed);
        exchange.listChanged(list.number(), nowMillis);
        wake(nowMillis);
    }

    /**
     * Says that the store comes from a backup; call it before any other input. A steward then signs no list, testimony or seal until it
     * has reconciled with these peers and follows their member list, since it could otherwise seal a rival of what it has forgotten.
     * Another witness waits for any one peer. Payments need not wait, and a provider charges its limits for the locks that it may have
     * served. Further calls add peers.
     */
    public void restored(Collection<PeerId> knownPeers) {
        provider.restored();
        knownPeers.stream().filter(peer -> !peer.equals(self)).forEach(restore::waitFor);
    }

    /** The owner's word that a restored steward need not wait for the remaining peers. */
    public void confirmRestore(long nowMillis) {
        restore.confirm();
        wake(nowMillis);
    }

    /** From now on this object signs nothing by itself. The next one on its store does what is left to do. */
    public void fallSilent() {
        isSilent = true;
    }

    /** Takes statements that an earlier store of this node has held, each after all that it names. Their signatures are checked. */
    public void takeAgain(List<ByteString> statements, long nowMillis) {
        isReconciling = true;
        for (ByteString bytes : statements) {
            reader.read(bytes, intake::refuse).ifPresent(statement -> intake.offer(statement, self, nowMillis));
        }
        isReconciling = false;
        wake(nowMillis);
    }

    // ---- Paying

    /** Exchanges statements with a neighbour, and tells the {@link Transport} how that ended. With a payee, this makes forks rare. */
    public void reconcile(PeerId peer, long nowMillis) {
        exchange.reconcile(peer, nowMillis);
        wake(nowMillis);
    }

    /** Whether the node is fetching what it lacks from any peer. */
    public boolean isReconciling() {
        return !exchange.reconciling().isEmpty();
    }

    /** How far the node has come with that; empty if it has brought nothing. */
    public Optional<Download> download() {
        return exchange.download();
    }

    public boolean isReconcilingWith(PeerId peer) {
        return exchange.reconciling().contains(peer);
    }

    /** The fee of the next entry, and the few that the account keeps. */
    public long keptMicros() {
        return payer.keptMicros();
    }

    /** The most that one more payment or lock may take. The account keeps enough for a few fees. */
    public long spendableMicros() {
        return payer.spendableMicros();
    }

    /**
     * Signs a payment, and returns its id.
     *
     * @throws IllegalArgumentException if the amount is not between 1 and {@link #spendableMicros}
     */
    public Hash pay(PeerId payee, long amountMicros, long nowMillis) {
        if (amountMicros < 1 || amountMicros > spendableMicros()) {
            throw new IllegalArgumentException("cannot pay " + amountMicros
                    + " micro-credits: a payment is at least 1, and the account can spend " + spendableMicros());
        }
        Statement payment = author.payment(payer.head(), payee, amountMicros, nowMillis);
        publishNow(payment, nowMillis);
        if (visitors.has(payee)) {
            exchange.tell(payee, payment);
        }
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

    // ---- Providing

    /** Whether to serve a lock until its price reaches a total. A session asks again before it serves more, and when the ledger changes. */
    public Service serve(Hash lock, long totalMicros, long nowMillis) {
        Service service = provider.serve(lock, totalMicros, nowMillis);
        wake(nowMillis);
        return service;
    }

    /** What {@link #serve} would say to a lock that is not signed yet. It charges nothing. */
    public Service wouldServe(MoneyLock draft, long totalMicros, long nowMillis) {
        return provider.wouldServe(draft, totalMicros, nowMillis);
    }

    /** What is left of the trust that admission grants; 0 for a stranger. */
    public long memberSpareMicros(PeerId member) {
        return provider.memberSpareMicros(member);
    }

    /** Says that the service for a lock is over, and what it was worth. */
    public void served(Hash lock, long totalMicros, long nowMillis) {
        provider.served(lock, totalMicros, nowMillis);
        wake(nowMillis);
    }

    /** What is at risk with a member or lost to it, of the trust that admission grants. */
    public long memberRiskMicros(PeerId member) {
        return provider.memberRiskMicros(member);
    }

    // ---- Commands of the steward's owner

    /**
     * Signs an admission, and returns its id. The member gets at most the list's grant.
     *
     * @throws IllegalStateException if this node is not the steward
     */
    public Hash admit(PeerId member, long grantMicros, long nowMillis) {
        require(
                isSteward(),
                "only the steward admits members, and that is "
                        + history.members().steward());
        return publishNow(steward.admission(member, grantMicros, nowMillis), nowMillis);
    }

    /**
     * Prepares the next member list, which the host must sign and {@link #follow} before any other input. The steward may hand over,
     * and a node that its owner has appointed may name itself.
     *
     * @param witnesses the next steward first
     * @throws IllegalStateException if this node is neither steward, or is {@link #unheardPeers restored}; or if the steward changes and
     *     the node lacks heads that the newest list names. If those are lost for good, the host can follow {@link #withoutMissingHeads}.
     * @throws IllegalArgumentException if the grant would fall, or the witnesses are not 1 to 15 different peers
     */
    public LedgerList nextList(List<PeerId> witnesses, long grantMicros, long nowMillis) {
        if (witnesses.isEmpty()) {
            throw new IllegalArgumentException("a member list needs at least one witness: its steward");
        }
        listRefusal(witnesses.get(0)).ifPresent(why -> {
            throw new IllegalStateException(why);
        });
        wake(nowMillis);
        LedgerList next = steward.nextList(
                newest.list(), witnesses.get(0), witnesses, grantMicros, seal -> publish(seal, nowMillis), nowMillis);
        wake(nowMillis);
        return next;
    }

    /** Why this node would not sign a list with that steward. Ask before an appointment, since nobody is listed until its first list. */
    public Optional<String> listRefusal(PeerId nextSteward) {
        PeerId present = newest.steward();
        boolean holdsNames = !lacksHeads();
        if (!self.equals(present) && !self.equals(nextSteward)) {
            return Optional.of("only the steward signs member lists, and that is " + present);
        } else if (waitsForPeers() && !holdsNames) {
            return Optional.of(
                    "this node was restored, and nobody has sent admissions or seals that the member list names;"
                            + " connect to a member that has them, or confirm the restore");
        } else if (waitsForPeers()) {
            return Optional.of("this node was restored, and "
                    + restore.unheard().size() + " peers have not answered yet; wait for them, or confirm the restore");
        } else if (!present.equals(nextSteward) && !holdsNames) {
            return Optional.of(
                    "this node lacks admissions or seals that the member list names, and a new steward would cancel them;"
                            + " connect to a member that has them");
        }
        return Optional.empty();
    }

    /** What the host must {@link #follow} when its owner gives up the heads of a {@link #listWarning}. Its next list then names none of them. */
    public LedgerList withoutMissingHeads() {
        return newest.withoutMissingHeads(history.members(), archive);
    }

    // ---- For experiments

    /** The node signs nothing by itself in these roles, also after a restart, and does its duty again in the others. */
    public void abstain(Set<Role> roles, long nowMillis) {
        abstentions.clear();
        roles.forEach(role -> abstentions.put(role, true));
        wake(nowMillis);
    }

    /** A message that pushes any bytes as statements to a peer. */
    public byte[] encodeNews(PeerId peer, List<ByteString> statements) {
        return exchange.encodeNews(peer, statements);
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

    /** The witnesses that have owed a testimony for 14 days. If they are a third or more, nothing becomes firm. */
    public List<PeerId> silentWitnesses(long nowMillis) {
        return witnessChoice.silent(nowMillis);
    }

    /** When the first statement arrived that a witness has not answered with any testimony; null if none has. */
    public @Nullable Long owingSinceMillis(PeerId witness) {
        return witnessChoice.owingSinceMillis(witness);
    }

    /** For the owner, while the newest member list cannot reach the ledger. Only people can tell a lost head from an absent member. */
    public Optional<String> listWarning() {
        return !lacksHeads() || isReconciling()
                ? Optional.empty()
                : Optional.of("member list " + newest.list().number()
                        + " names admissions or seals that no neighbour has sent, so this ledger follows an older list and can differ"
                        + " from others; connect to a member that has them");
    }

    /** Who signs the next member list. While a handover waits for its heads, that is not the steward in force. */
    public PeerId newestSteward() {
        return newest.steward();
    }

    /** Those of the newest member list, which the next one changes. */
    public List<PeerId> newestWitnesses() {
        return newest.list().members().witnesses();
    }

    /** Whether the newest member list names statements that the node lacks, even if they may be on their way. */
    public boolean lacksHeads() {
        return !newest.missingHeads(archive).isEmpty();
    }

    /** Whether the list in force or the newest one names this node as the steward. */
    public boolean isSteward() {
        return steward.isInOffice() || newest.steward().equals(self);
    }

    /** The peers that a restored steward still waits for. */
    public List<PeerId> unheardPeers() {
        return restore.unheard();
    }

    /** Whether a restore keeps this node from its duties as the steward or a witness. */
    public boolean dutiesWait() {
        return !maySign() && (isSteward() || history.members().witnesses().contains(self));
    }

    // ---- Between the parts

    private void endVisits(long nowMillis) {
        for (PeerId gone = visitors.nextGone(nowMillis); gone != null; gone = visitors.nextGone(nowMillis)) {
            unlink(gone, nowMillis);
        }
    }

    private void unlink(PeerId peer, long nowMillis) {
        exchange.linkDown(peer);
        intake.linkDown(peer, nowMillis);
    }

    private boolean waitsForPeers() {
        return !restore.isOver() && history.terms().has(Rule.RESTORED_STEWARD_WAITS);
    }

    private boolean maySign() {
        return !isSilent && !(waitsForPeers() && (isSteward() || restore.isAlone()));
    }

    private Hash publishNow(Statement statement, long nowMillis) {
        publish(statement, nowMillis);
        wake(nowMillis);
        return statement.id();
    }

    private void publish(Statement statement, long nowMillis) {
        intake.offer(statement, self, nowMillis);
        if (!archive.holds(statement.id())) {
            throw new IllegalStateException(
                    "the node has refused its own " + statement + "; its key may not match its id");
        }
        hasSigned = true;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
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
            if (slot.isOutcome()) {
                provider.changed(requireNonNull(slot.entry()));
            }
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
            witnessChoice.taken(fact, isReconciling, nowMillis);
            provider.taken(statement, fact, nowMillis);
            exchange.spread(statement, from, isReconciling, nowMillis);
            boolean isOld = isReconciling && archive.rank(statement.id()) * Millis.MINUTE < nowMillis - Millis.DAY;
            if (!isOld) {
                signers.count(statement.signer(fact), nowMillis);
            }
            for (Watcher watcher : watchers) {
                watcher.taken(fact, from.equals(self) && !isReconciling, nowMillis);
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
                restore.answered(neighbour, exchange.listNumberOf(neighbour));
                if (newest.isListed(neighbour)) {
                    splits.answered();
                }
            }
            transport.reconciled(neighbour, isComplete);
        }

        @Override
        public void reconciliationFailed(PeerId neighbour) {
            transport.reconciliationFailed(neighbour);
        }
    }
}
