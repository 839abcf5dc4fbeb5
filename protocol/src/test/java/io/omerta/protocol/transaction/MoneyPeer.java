package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.Surroundings;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.members.KeptList;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.peer.v3.LedgerSetup;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.session.AskedNode;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionHost;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A session host with its journal and a ledger with its store, on the harness's network and clock. */
final class MoneyPeer {
    /** The number of the identity that signs for machines. */
    private static final int MACHINE = 500;

    final int index;
    final NodeIdentity identity;
    final TestCompute compute;
    private final Machines machines;

    /** Whether its machines count in invariants. */
    boolean honest = true;

    /** Whether it takes part in nothing. */
    boolean isAsleep;

    /** Whether it has a machine for somebody. */
    boolean hasRoom = true;

    /** What it answers otherwise than its ledger does. */
    UnaryOperator<NativeLibrary> lies = library -> library;

    /** Messages by which one of its machines has moved. */
    int taken;

    SessionHost host;
    PeerLedger money;
    private NativeLibrary natives;

    /** The last configuration of each machine, ended ones included. */
    final Map<SessionKey, Configuration> last = new LinkedHashMap<>();

    final List<MachineEffect.Faulted> faults = new ArrayList<>();
    final List<MachineEffect.Dropped> drops = new ArrayList<>();
    final List<Object> refusals = new ArrayList<>();
    final List<SessionKey> changed = new ArrayList<>();

    private final List<Input> missed = new ArrayList<>();

    /** The entry of the journal of sessions at which it crashes and restarts, once; none if negative. */
    int crashAtEntry = -1;

    boolean crashIsLucky;

    private boolean crashed;
    private final MoneyHarness harness;
    private final Chain chain;
    private final List<byte[]> journal = new ArrayList<>();
    private final Function<Store, LedgerSetup> setup;
    private HeapStore store;

    /** What the ledger has sent during the present input. It leaves once that is durable. */
    private final List<Packet> outgoing = new ArrayList<>();

    private final TreeMap<Long, Long> timers = new TreeMap<>();
    private long timersStarted;
    private long tickMillis = PeerLedger.NO_TICK;
    private List<TransactionSpec> running = List.of();

    @SuppressWarnings("NullAway.Init")
    MoneyPeer(
            MoneyHarness harness,
            int index,
            NodeIdentity identity,
            HeapStore store,
            Function<Store, LedgerSetup> setup) {
        this.harness = harness;
        this.index = index;
        this.identity = identity;
        this.store = store;
        this.setup = setup;
        this.compute = new TestCompute(harness.identity(MACHINE));
        this.machines = new Machines();
        this.chain = Chain.begin(harness.nowMillis(), identity.signer(), identity.hasher());
    }

    PeerId id() {
        return identity.peerId();
    }

    /** Restarts it from its journal and store. */
    void run(List<TransactionSpec> transactions) {
        start(transactions);
        meetAll();
    }

    void start(List<TransactionSpec> transactions) {
        timers.clear();
        running = transactions;
        LedgerSetup ofLedger = setup.apply(store);
        money = ofLedger.open(identity, new MoneyObserver() {});
        money.sendWith((to, parcel) ->
                outgoing.add(new Packet(index, harness.address(to).orElseThrow(), parcel.bytes())));
        money.start(KeptList.NONE, harness.nowMillis());
        money.advance(harness.nowMillis());

        natives = lies.apply(money.natives(machines));
        host = new SessionHost(
                new SessionHost.Setup(
                        identity,
                        chain,
                        ShippedTransactions.withRoomForLocks(Programs.of(transactions, identity)),
                        harness::address,
                        ChainTrust.NONE,
                        natives,
                        SessionLimits.DEFAULT),
                new Observer());
        host.on(harness.network.nowNanos(), new Input.Start(journal), new HostEffects());
    }

    void restart() {
        run(running);
    }

    /** Runs other programs under the same identity; its machines do not count in invariants any more. */
    void turnBad(TransactionSpec... changed) {
        honest = false;
        List<TransactionSpec> transactions = new ArrayList<>(running);
        for (TransactionSpec transaction : changed) {
            transactions.replaceAll(
                    old -> old.model().id().equals(transaction.model().id()) ? transaction : old);
        }
        run(transactions);
    }

    /** Answers a native function otherwise from now on. */
    void lie(UnaryOperator<NativeLibrary> other) {
        lies = other;
        honest = false;
        restart();
    }

    /** Its lid is opened: what its timers and its owner wanted meanwhile comes now; what others sent is lost. */
    void wake() {
        isAsleep = false;
        meetAll();
        List<Input> due = List.copyOf(missed);
        missed.clear();
        due.forEach(this::take);
    }

    void take(Input input) {
        if (isAsleep) {
            if (!(input instanceof Input.MessageReceived)) {
                missed.add(input);
            }
            return;
        }
        int entries = journal.size();
        HeapStore before = crashAtEntry < 0 ? store : store.copy();
        money.advance(harness.nowMillis());
        host.on(harness.network.nowNanos(), input, new HostEffects());
        if (crashed) {
            if (!crashIsLucky) {
                // An input is one commit of journal and store.
                journal.subList(entries, journal.size()).clear();
                store = before;
            }
            crashed = false;
            outgoing.clear();
            last.clear();
            restart();
        }
        afterInput();
    }

    /** Its links come up anew, as a transport tells both ends after a restart or a sleep. */
    void meetAll() {
        for (MoneyPeer other : harness.peers) {
            if (other != this) {
                meet(other);
                other.meet(this);
            }
        }
    }

    private void meet(MoneyPeer other) {
        atLedger(() -> {
            money.leave(other.id());
            money.join(other.id(), harness.nowMillis());
        });
    }

    private void atLedger(Runnable input) {
        if (!isAsleep) {
            money.advance(harness.nowMillis());
            input.run();
            afterInput();
        }
    }

    private void afterInput() {
        if (!outgoing.isEmpty()) {
            assertEquals(List.of(), money.checkInvariants());
        }
        for (Packet packet : outgoing) {
            MoneyPeer to = harness.peers.get(packet.to());
            harness.gossip(
                    packet,
                    () -> to.atLedger(
                            () -> to.money.receive(id(), new Parcel.Bytes(packet.payload()), harness.nowMillis())));
        }
        outgoing.clear();
        long dueMillis = money.tickDueMillis();
        if (dueMillis != tickMillis && dueMillis != PeerLedger.NO_TICK) {
            tickMillis = dueMillis;
            harness.network.after(Math.max(0, dueMillis - harness.nowMillis()) * 1_000_000, () -> {
                if (tickMillis == dueMillis) {
                    tickMillis = PeerLedger.NO_TICK;
                    atLedger(() -> money.tick(harness.nowMillis()));
                }
            });
        }
    }

    /** Entries of the journal of its sessions. */
    int entries() {
        return journal.size();
    }

    /** The state of a machine, or an empty text if there was none. */
    String state(SessionKey key) {
        Configuration configuration = last.get(key);
        return configuration == null ? "" : configuration.state().name();
    }

    private TransactionSpec program(SessionKey key) {
        return running.stream()
                .filter(transaction -> transaction.model().id().equals(key.transaction()))
                .findFirst()
                .orElseThrow();
    }

    /** What a machine of this peer may ask, as often as it likes. */
    private Surroundings surroundings(SessionKey key) {
        NativeLibrary patient = natives.with("omerta.rate", "within_rate", (at, arguments) -> Value.Bool.TRUE);
        return new AskedNode(identity, host.chain(), patient).answers(program(key), key, harness.network.nowNanos());
    }

    /** A machine is reached, and answers, as long as its provider is awake and lets it run. */
    private final class Machines implements ComputePort {
        @Override
        public Optional<Signature> answer(Hash session, ByteString nonce) {
            return compute.answer(session, nonce);
        }

        @Override
        public boolean isConnected(Hash session, PeerId provider) {
            MoneyPeer other = harness.peers.get(harness.address(provider).orElseThrow());
            return compute.connected
                    && other.compute.running
                    && !other.isAsleep
                    && other.state(new SessionKey("01@2", session, "Provider")).startsWith("RUNNING");
        }

        @Override
        public boolean hasRoom(Hash session, PeerId consumer, long untilMillis) {
            return hasRoom;
        }
    }

    private final class HostEffects implements Effects {
        @Override
        public void send(int to, byte[] payload) {
            if (!crashed) {
                Packet packet = new Packet(index, to, payload);
                harness.send(packet, () -> harness.peers.get(to).take(new Input.MessageReceived(index, payload)));
            }
        }

        @Override
        public void startTimer(long timer, long delayNanos) {
            if (crashed) {
                return;
            }
            long started = ++timersStarted;
            timers.put(timer, started);
            harness.network.after(delayNanos, () -> {
                if (Objects.equals(timers.get(timer), started)) {
                    timers.remove(timer);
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
            if (journal.size() == crashAtEntry) {
                crashAtEntry = -1;
                crashed = true;
            }
            journal.add(entry);
        }

        @Override
        public void emit(String event, byte[] detail) {}
    }

    private final class Observer implements SessionObserver {
        @Override
        public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
            Configuration before = last.put(session, outcome.next());
            if (harness.forgeries != null && before != null) {
                harness.forgeries.stepped(
                        () -> program(session).machine(session.role()),
                        () -> surroundings(session),
                        session,
                        before,
                        input,
                        outcome);
            }
            changed.add(session);
            if (input instanceof MachineInput.Received
                    && outcome.effects().stream().anyMatch(MachineEffect.Moved.class::isInstance)) {
                taken++;
            }
            harness.stepped(MoneyPeer.this, session, outcome);
            for (MachineEffect effect : outcome.effects()) {
                if (effect instanceof MachineEffect.Faulted faulted) {
                    faults.add(faulted);
                } else if (effect instanceof MachineEffect.Dropped dropped) {
                    drops.add(dropped);
                }
            }
        }

        @Override
        public void refused(SessionRefusal reason, String detail) {
            refusals.add(reason);
        }
    }
}
