package io.omerta.protocol.peer.v3;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.peer.JournalThinning;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.PeerRefusal;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** One peer of a {@link Town} with its store and journal. Its VMs start at once. */
final class Resident {
    record Backup(Store store, List<byte[]> journal) {}

    final int index;
    final PeerId id;
    final NodeIdentity identity;
    final Set<Resident> neighbours = new LinkedHashSet<>();
    final Map<SessionKey, Configuration> machines = new LinkedHashMap<>();
    final List<String> refusals = new ArrayList<>();
    final List<Hash> payments = new ArrayList<>();
    final List<Decline> declines = new ArrayList<>();
    final Map<Long, Object> timers = new TreeMap<>();
    List<PeerId> missingWitnesses = List.of();
    long clockAheadMillis;
    List<byte[]> journal = new ArrayList<>();
    int sessionRefusals;

    /** What it runs from its next start on. */
    Programs programs;

    UnaryOperator<NativeLibrary> senses = UnaryOperator.identity();

    private final Town town;
    private final Chain chain;
    private final Host host = new Host();

    private Store store = new HeapStore();
    private Function<Store, LedgerSetup> setup;
    private Peer peer;

    @SuppressWarnings("NullAway.Init")
    Resident(Town town, int index, NodeIdentity identity) {
        this.town = town;
        this.index = index;
        this.programs = town.programs;
        this.id = identity.peerId();
        this.identity = identity;
        this.chain = Chain.begin(0, identity.signer(), identity.hasher());
    }

    void begin(Store first, Function<Store, LedgerSetup> ofStore) {
        store = first;
        setup = ofStore;
        restart();
    }

    Peer.Setup setup() {
        return new Peer.Setup(
                identity,
                chain,
                Town.TRANSACTIONS,
                host,
                host,
                setup.apply(store).withObserver(host),
                SessionLimits.OF_NODE);
    }

    void restart() {
        timers.clear();
        peer = new Peer(setup(), host, senses, programs);
        take(new Input.Start(journal));
        assertEquals(Long.MIN_VALUE, node().wakeMillis(), "the node has acted before it could know of a restore");
        List.copyOf(neighbours).stream()
                .filter(other -> !town.isCut.test(this, other))
                .forEach(other -> town.link(this, other));
    }

    void compact() {
        journal = new ArrayList<>(new JournalThinning(setup()).thinned(journal, bytes -> true));
    }

    Backup backup() {
        return new Backup(copyOf(store), List.copyOf(journal));
    }

    void restore(Backup backup) {
        Store restored = copyOf(backup.store());
        LedgerSetup.markRestored(restored);
        rollBack(new Backup(restored, backup.journal()));
    }

    /** Runs from a disk snapshot or a copy of its folder, and cannot know that. */
    void rollBack(Backup backup) {
        store = copyOf(backup.store());
        journal = new ArrayList<>(backup.journal());
        restart();
    }

    /** Only its key and its journal are left. */
    void loseHistory() {
        restore(new Backup(new HeapStore(), journal));
    }

    /** Its owner takes the invite of another peer. */
    void follow(Resident inviter) {
        Choice choice = requireNonNull(inviter.members().choice());
        order(new MemberCommand.Follow(choice.at(node().office().nextChoiceMillis(town.nowMillis))));
    }

    void force(List<PeerId> witnesses) {
        order(new MemberCommand.SetWitnesses(witnesses, List.of(), true));
    }

    private static Store copyOf(Store store) {
        return store instanceof ByteStore bytes ? bytes.copy() : ((HeapStore) store).copy();
    }

    private long nowNanos() {
        return (town.nowMillis + clockAheadMillis) * Town.NANOS_PER_MILLI;
    }

    void take(Input input) {
        town.events++;
        peer.on(nowNanos(), input, host);
    }

    void order(LedgerCommand command) {
        take(command.toInput());
    }

    void order(MemberCommand command) {
        take(command.toInput());
    }

    void pay(Resident payee, long micros) {
        order(new LedgerCommand.Pay(payee.id, micros));
    }

    void trigger(SessionKey session, String trigger, Value... arguments) {
        take(new SessionCommand.Trigger(session, trigger, List.of(arguments)).toInput());
    }

    /** Asks for a VM for up to a day. */
    Rental rent(Resident provider, long amountMicros, PeerId... meters) {
        Hash session = town.begin(
                this,
                ShippedTransactions.MONEY_LOCK,
                "Consumer",
                "lock",
                provider.id,
                new Value.Int(amountMicros),
                new Value.Int(Town.RATE),
                new Value.Timestamp(town.nowMillis + clockAheadMillis + 23_000L * Town.HOUR),
                ValueList.of(meters));
        return new Rental(this, provider, session);
    }

    String state(ShippedTransactions transaction, Hash session, String role) {
        Configuration machine = machines.get(new SessionKey(transaction.id(), session, role));
        return machine == null ? "" : machine.state().name();
    }

    Value variable(ShippedTransactions transaction, Hash session, String role, String name) {
        return requireNonNull(machines.get(new SessionKey(transaction.id(), session, role)))
                .variable(name);
    }

    Peer peer() {
        return peer;
    }

    PeerLedger ledger() {
        return peer.ledger();
    }

    LedgerNode node() {
        return ledger().node();
    }

    Membership members() {
        return peer.members();
    }

    /** What a payment has firmly paid. */
    long firmMicros(Hash payment) {
        return ledger().firm().paidMicros(payment);
    }

    List<PeerId> witnesses() {
        return node().history().members().witnesses();
    }

    long balanceOf(Resident account) {
        return ledger().counted().freeMicros(account.id);
    }

    Author author() {
        return new Author(town.reader, identity.signer());
    }

    private final class Host implements Effects, AddressBook, ComputePort, PeerObserver, V3Observer, MoneyObserver {
        @Override
        public void send(int to, byte[] payload) {
            send(to, new Parcel.Bytes(payload));
        }

        @Override
        public void send(int to, Parcel payload) {
            Resident receiver = town.get(to);
            Parcel sent = town.encodes ? new Parcel.Bytes(payload.bytes()) : payload;
            assertEquals(payload.length(), sent.length());
            if (!town.isCut.test(Resident.this, receiver) && !town.isLost.test(Resident.this, sent)) {
                town.after(40, () -> {
                    Input.MessageReceived message = new Input.MessageReceived(index, sent);
                    town.beforeDelivery.accept(receiver, message);
                    receiver.take(message);
                });
            }
        }

        @Override
        public void startTimer(long timer, long delayNanos) {
            assertTrue(delayNanos >= 0 && nowNanos() + delayNanos > 0, "a timer has overflowed");
            Object started = new Object();
            timers.put(timer, started);
            town.after(delayNanos / Town.NANOS_PER_MILLI, () -> {
                if (timers.remove(timer, started)) {
                    take(new Input.TimerFired(timer));
                }
            });
        }

        @Override
        public void cancelTimer(long timer) {
            timers.remove(timer);
        }

        @Override
        public void append(byte[] entry) {
            journal.add(entry);
        }

        @Override
        public void emit(String event, byte[] detail) {}

        @Override
        public OptionalInt address(PeerId other) {
            return town.residents.stream()
                    .filter(resident -> resident.id.equals(other))
                    .mapToInt(resident -> resident.index)
                    .findFirst();
        }

        @Override
        public Optional<PeerId> peer(int address) {
            return Optional.of(town.get(address).id);
        }

        @Override
        public Optional<Signature> answer(Hash session, ByteString nonce) {
            return Optional.of(identity.signer().sign(ComputeNatives.statement(session, nonce, town.hasher)));
        }

        @Override
        public boolean isConnected(Hash session, PeerId provider) {
            return !town.isCut.test(Resident.this, town.get(address(provider).orElseThrow()));
        }

        @Override
        public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
            Configuration before = machines.put(session, outcome.next());
            if (outcome.next().state().name().equals("STARTING")
                    && (before == null || !before.state().name().equals("STARTING"))) {
                town.after(0, () -> trigger(session, "ready", id, ByteString.EMPTY, new Text("vm")));
            }
        }

        @Override
        public void refused(SessionRefusal reason, String detail) {
            sessionRefusals++;
        }

        @Override
        public void refused(PeerRefusal reason, String detail) {
            refusals.add(detail);
        }

        @Override
        public void refused(String why) {
            refusals.add(why);
        }

        @Override
        public MoneyObserver ofMoney() {
            return this;
        }

        @Override
        public void declined(PeerId consumer, Decline reason) {
            declines.add(reason);
        }

        @Override
        public void paid(PeerId payee, long micros, Hash payment) {
            payments.add(payment);
        }

        @Override
        public void limitReached(Hash lock, List<PeerId> missing) {
            missingWitnesses = missing;
        }
    }
}
