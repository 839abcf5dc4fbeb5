package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.store.ChainArchive;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.ShrinkingJournal;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.BlockArchive;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.gossip.ConflictProof;
import io.omerta.protocol.gossip.GossipItem;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.peer.JournalThinning;
import io.omerta.protocol.peer.NodeLimits;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.PeerRefusal;
import io.omerta.protocol.peer.ReplayedPeer;
import io.omerta.protocol.peer.V2Reserve;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Peers on a virtual clock, each with a journal file. Beside each runs a ledger that replays every entry that it has ever written. */
final class JournalClub {
    static final long CREDIT = 1_000_000;

    private static final byte SESSION_FRAME = 1;

    private record Event(long nanos, long order, Runnable action) {}

    final List<Member> members = new ArrayList<>();

    private final Hasher hasher = new Sha256Hasher();
    private final SimulatedIdentities identities = new SimulatedIdentities(1);
    private final List<TransactionSpec> transactions = NetworkTerms.usual().transactions();
    private final Map<PeerId, Long> grants = new TreeMap<>();
    private final Map<PeerId, Integer> addresses = new HashMap<>();
    private final PriorityQueue<Event> events = new PriorityQueue<>(
            (a, b) -> a.nanos == b.nanos ? Long.compare(a.order, b.order) : Long.compare(a.nanos, b.nanos));
    private final Signer vm = identities.signer(1_000);
    private final long thresholdBytes;
    private long nowNanos = 1_700_000_000_000_000_000L;
    private long orders;

    JournalClub(Path folder, int size, int graceDays, long thresholdBytes) throws IOException {
        this.thresholdBytes = thresholdBytes;
        for (int i = 0; i < size; i++) {
            grants.put(identities.signer(i).peerId(), 1_000 * CREDIT);
            addresses.put(identities.signer(i).peerId(), i);
        }
        MoneyTerms terms = MoneyTerms.of(grants).withGrace((long) graceDays * MoneyTerms.DAY, 0);
        for (int i = 0; i < size; i++) {
            members.add(new Member(i, terms, Files.createDirectory(folder.resolve("member-" + i))));
        }
    }

    void pass(Duration time) {
        long until = nowNanos + time.toNanos();
        while (!events.isEmpty() && events.element().nanos() <= until) {
            Event next = events.remove();
            nowNanos = next.nanos();
            next.action().run();
        }
        nowNanos = until;
    }

    private void after(long nanos, Runnable action) {
        events.add(new Event(nowNanos + nanos, orders++, action));
    }

    final class Member implements Effects, AddressBook, PeerObserver, ComputePort, BlockArchive {
        final int index;
        final PeerId id;
        final Peer.Setup setup;
        final MoneyNode uncompacted;
        Path folder;
        Peer peer;
        ShrinkingJournal journal;
        boolean isRunning;
        long writtenBytes;
        int archiveReads;

        /** False loses the messages of its sessions, and so its questions to jurors. */
        boolean isAnswered = true;

        private final Map<Long, Long> timers = new HashMap<>();
        private final List<byte[]> unsynced = new ArrayList<>();
        private final List<Long> overdue = new ArrayList<>();
        private FileJournal file;
        private ChainArchive archive;

        private Member(int index, MoneyTerms terms, Path folder) {
            NodeIdentity identity = new NodeIdentity(
                    identities.signer(index), hasher, identities.verifier(), ByteString.of(new byte[] {(byte) index}));
            this.index = index;
            this.id = identity.peerId();
            this.folder = folder;
            this.setup = new Peer.Setup(
                            identity,
                            Chain.begin(0, identity.signer(), hasher).withArchive(this),
                            transactions,
                            this,
                            new TreeMap<>(),
                            this,
                            NodeLimits.V2.withIntervals(600_000, 6_000_000, 600_000))
                    .with(MoneySetup.ofNode(
                                    terms, Anchors.introductions(id, grants, List.of()), CREDIT, MoneyChoices.DEFAULT)
                            .withFromMillis(nowNanos / 1_000_000));
            this.uncompacted = emptyLedger();
        }

        private MoneyNode emptyLedger() {
            return MoneyNode.of(setup.money().orElseThrow().open(setup.identity(), MoneyObserver.none()))
                    .orElseThrow();
        }

        /** Starts as a live node does: one replay, and a handover of the ledger. */
        void start() {
            file = FileJournal.open(folder.resolve("journal"), folder.resolve("journal.synced"));
            assertFalse(file.isDoubtful());
            archive = new ChainArchive(folder, id);
            archiveReads = 0;
            journal = new ShrinkingJournal(file, thresholdBytes, () -> Long.MAX_VALUE);
            ReplayedPeer replayed = new ReplayedPeer(setup, MoneyObserver.none(), nowNanos, journal.readAll());
            if (replayed.canHandOverAt(nowNanos)) {
                replayed.unwritten().forEach(this::append);
                sync();
                peer = replayed.successor(setup, this);
            } else {
                peer = new Peer(setup, this);
            }
            peer.on(nowNanos, new Input.Start(journal.readAll()), this);
            V2Reserve.of(peer);
            assertEquals(0, archiveReads, "a start reads no archived block");
            resume();
        }

        void stop() throws IOException {
            suspend();
            sync();
            file.close();
            timers.clear();
            overdue.clear();
        }

        void suspend() {
            for (Member other : neighbours()) {
                take(new PeerCommand.NeighbourLeft(other.id).toInput());
                other.take(new PeerCommand.NeighbourLeft(id).toInput());
            }
            isRunning = false;
        }

        void resume() {
            isRunning = true;
            overdue.forEach(timer -> startTimer(timer, 0));
            overdue.clear();
            for (Member other : neighbours()) {
                take(new PeerCommand.NeighbourJoined(other.id).toInput());
                other.take(new PeerCommand.NeighbourJoined(id).toInput());
            }
        }

        private List<Member> neighbours() {
            return members.stream()
                    .filter(other -> other.index != index && other.isRunning)
                    .toList();
        }

        void sync() {
            journal.appendAll(unsynced);
            journal.sync();
            replay(unsynced, uncompacted);
            unsynced.clear();
        }

        /** The ledger that the journal file holds now. */
        MoneyNode stored() {
            MoneyNode ledger = emptyLedger();
            replay(journal.readAll(), ledger);
            return ledger;
        }

        private void replay(List<byte[]> entries, MoneyNode ledger) {
            ledger.replay(LazyEntries.map(
                    JournalThinning.ledgerOf(entries), entry -> Arrays.copyOfRange(entry, 1, entry.length)));
        }

        void pay(Member receiver, long micros) {
            begin("pay", receiver.id, new Value.Int(micros));
        }

        void rent(Member provider, Duration time) {
            Hash session = begin(
                    "lock",
                    provider.id,
                    new Value.Int(2 * CREDIT),
                    new Value.Int(CREDIT),
                    new Value.Timestamp(nowNanos / 1_000_000 + 7_200_000),
                    ValueList.of());
            after(
                    Duration.ofSeconds(30).toNanos(),
                    () -> provider.trigger(
                            new SessionKey("01@2", session, "Provider"),
                            "ready",
                            List.of(vm.peerId(), ByteString.of(new byte[Hash.BYTES]), new Text("tunnel"))));
            after(
                    time.toNanos(),
                    () -> trigger(
                            new SessionKey("01@2", session, "Consumer"),
                            "stop",
                            List.of(new Value.EnumMember("DONE"))));
        }

        private Hash begin(String trigger, Value... terms) {
            ByteString salt = ByteString.of(
                    ByteBuffer.allocate(Long.BYTES).putLong(orders++).array());
            Hash session = SessionId.of(id, salt, hasher);
            trigger(
                    new SessionKey("00@2", session, "Consumer"),
                    trigger,
                    Stream.concat(Stream.of(salt), Stream.of(terms)).toList());
            return session;
        }

        private void trigger(SessionKey session, String name, List<Value> arguments) {
            take(new SessionCommand.Trigger(session, name, arguments).toInput());
        }

        void take(Input input) {
            if (isRunning) {
                peer.on(nowNanos, input, this);
            }
        }

        @Override
        public void send(int to, byte[] payload) {
            send(to, new Parcel.Bytes(payload));
        }

        @Override
        public void send(int to, Parcel payload) {
            if (!isAnswered && payload.bytes()[0] == SESSION_FRAME) {
                return;
            }
            after(20_000_000, () -> members.get(to).take(new Input.MessageReceived(index, payload)));
        }

        @Override
        public void startTimer(long timer, long delayNanos) {
            long order = orders;
            timers.put(timer, order);
            after(delayNanos, () -> {
                if (!timers.remove(timer, order)) {
                    return;
                }
                if (isRunning) {
                    take(new Input.TimerFired(timer));
                } else {
                    overdue.add(timer);
                }
            });
        }

        @Override
        public void cancelTimer(long timer) {
            timers.remove(timer);
        }

        @Override
        public void append(byte[] entry) {
            writtenBytes += entry.length;
            unsynced.add(entry);
        }

        @Override
        public Block read(long height) {
            archiveReads++;
            return archive.read(height);
        }

        @Override
        public boolean write(List<Block> blocks) {
            return archive.write(blocks);
        }

        @Override
        public void emit(String event, byte[] detail) {}

        @Override
        public OptionalInt address(PeerId other) {
            return OptionalInt.of(addresses.get(other));
        }

        @Override
        public Optional<PeerId> peer(int address) {
            return Optional.of(members.get(address).id);
        }

        @Override
        public void stepped(SessionKey session, MachineInput input, Outcome outcome) {}

        @Override
        public void refused(SessionRefusal reason, String detail) {}

        @Override
        public void refused(PeerRefusal reason, String detail) {
            assertNotEquals(PeerRefusal.ANOTHER_SELF, reason, detail);
        }

        @Override
        public void learnt(GossipItem item) {}

        @Override
        public void proved(ConflictProof proof) {
            throw new AssertionError("a chain has forked");
        }

        @Override
        public Optional<Signature> answer(Hash session, ByteString nonce) {
            return Optional.of(vm.sign(ComputeNatives.statement(session, nonce, hasher)));
        }

        @Override
        public boolean isConnected(Hash session, PeerId provider) {
            return true;
        }

        @Override
        public boolean confirmsMisuse(Hash session, String classification, Hash evidence) {
            return false;
        }
    }
}
