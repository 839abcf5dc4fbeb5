package io.omerta.protocol.peer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.gossip.ConflictProof;
import io.omerta.protocol.gossip.GossipItem;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.money.node.RestoredAccount;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A founder and the members that it has invited, in virtual time. Their computers can be switched off, and lose their disks. */
final class FewPeers {
    private static final int VM_KEY = 1_000;
    static final long CREDIT = 1_000_000;
    static final long GRANT = 1_000 * CREDIT;

    private static final List<TransactionSpec> TRANSACTIONS = Stream.concat(
                    Stream.of(
                            ShippedTransactions.ESCROW_LOCK,
                            ShippedTransactions.CABAL_ATTESTATION,
                            ShippedTransactions.SETTLEMENT),
                    ShippedTransactions.ofVersion(2).stream())
            .map(ShippedTransactions::compile)
            .toList();

    private record Event(long nanos, long order, Runnable action) {}

    final List<Member> members = new ArrayList<>();
    final Set<PeerId> convicted = new TreeSet<>();
    final Set<PeerId> forked = new TreeSet<>();

    private final Hasher hasher = new Sha256Hasher();
    private final SimulatedIdentities identities = new SimulatedIdentities(1);
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::order));
    private long nowNanos = 1_700_000_000_000_000_000L;
    private long orders;
    boolean vmsRun;

    FewPeers(int size) {
        IntStream.range(0, size).forEach(index -> members.add(new Member(index)));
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

    final class Member implements Effects, AddressBook, PeerObserver {
        final PeerId id;
        Peer peer;
        boolean hasMetTwin;

        /** Answers like an older program after 200 sales of the asker: without the asker's locks. */
        boolean cutsAnswers;

        private final int index;
        private final Peer.Setup setup;
        private final Map<Long, Long> timers = new TreeMap<>();
        private List<byte[]> disk = new ArrayList<>();
        private @Nullable Machine running;

        private Member(int index) {
            NodeIdentity identity = new NodeIdentity(
                    identities.signer(index), hasher, identities.verifier(), ByteString.of(new byte[] {(byte) index}));
            this.index = index;
            this.id = identity.peerId();
            Map<PeerId, Long> grants = Map.of(identities.signer(0).peerId(), GRANT);
            this.setup = new Peer.Setup(
                            identity,
                            Chain.begin(0, identity.signer(), hasher),
                            TRANSACTIONS,
                            this,
                            new TreeMap<>(),
                            new Vms(),
                            NodeLimits.V2.withIntervals(60_000, 600_000, 60_000))
                    .with(MoneySetup.ofNode(
                            MoneyTerms.of(grants).withGrace(14L * MoneyTerms.DAY, 0),
                            Anchors.introductions(id, grants, List.of()),
                            CREDIT,
                            MoneyChoices.DEFAULT));
            this.peer = new Peer(setup, PeerObserver.none());
        }

        void start() {
            disk = new ArrayList<>(Peer.compacted(setup, nowNanos, disk));
            peer = new Peer(setup, this);
            run(peer, disk);
        }

        private void run(Machine machine, List<byte[]> journal) {
            stop();
            running = machine;
            take(new Input.Start(journal));
            others().forEach(other -> {
                take(new PeerCommand.NeighbourJoined(other.id).toInput());
                other.take(new PeerCommand.NeighbourJoined(id).toInput());
            });
        }

        void stop() {
            running = null;
            timers.clear();
            others().forEach(other -> other.take(new PeerCommand.NeighbourLeft(id).toInput()));
        }

        private Stream<Member> others() {
            return members.stream().filter(other -> other.index != index && other.running != null);
        }

        List<byte[]> backup() {
            return List.copyOf(disk);
        }

        /** Returns once the peer acts. */
        void restore(List<byte[]> backup, Member inviter) {
            List<byte[]> found = RestoredJournal.trusting(setup, nowNanos, backup, inviter.id);
            recover(found, ChainRecovery.ofBackup(setup, nowNanos, found));
        }

        /** Starts from a disk that shows no sign of having been put back; returns whether the neighbours have revealed it. */
        boolean startFromSnapshot(List<byte[]> snapshot) {
            Peer past = new Peer(setup, PeerObserver.none());
            past.on(nowNanos, new Input.Start(snapshot), new NoEffects());
            ChainRecovery recovery = new ChainRecovery(ChainRecovery.Setup.of(
                    setup,
                    past,
                    nowNanos / 1_000_000,
                    false,
                    asker -> Recall.of(past, asker),
                    ChainRecovery.Patience.USUAL));
            recover(snapshot, recovery);
            return recovery.isCopy();
        }

        private void recover(List<byte[]> found, ChainRecovery recovery) {
            run(recovery, List.of());
            for (int seconds = 0; !recovery.state().isFinal(); seconds++) {
                assertTrue(seconds < 700, recovery.state().meaning());
                pass(Duration.ofSeconds(1));
            }
            startFrom(recovery.isCopy() ? RestoredJournal.of(setup, nowNanos, found, recovery) : found);
            pass(Duration.ofSeconds(5));
        }

        /** Starts without asking anybody. */
        void startFrom(List<byte[]> journal) {
            disk = new ArrayList<>(journal);
            peer = new Peer(setup, this);
            run(peer, disk);
        }

        void take(Input input) {
            if (running != null) {
                running.on(nowNanos, input, this);
                peer.money().ifPresent(money -> money.requireInvariants("a member"));
            }
        }

        /** Returns whether a lock was signed. */
        boolean pay(Member receiver, long credits) {
            long before = blocks("MONEY_LOCK");
            ByteString salt = ByteString.of(
                    ByteBuffer.allocate(Long.BYTES).putLong(nowNanos).array());
            SessionKey gift = new SessionKey("00@2", SessionId.of(id, salt, hasher), "Consumer");
            take(new SessionCommand.Trigger(gift, "pay", List.of(salt, receiver.id, new Value.Int(credits * CREDIT)))
                    .toInput());
            pass(Duration.ofMinutes(3));
            return blocks("MONEY_LOCK") > before;
        }

        /** For up to four hours; providers ask a credit an hour. */
        void rent(Member provider) {
            ByteString salt = ByteString.of(
                    ByteBuffer.allocate(Long.BYTES).putLong(nowNanos).array());
            Hash session = SessionId.of(id, salt, hasher);
            Value until = new Value.Timestamp(
                    nowNanos / 1_000_000 + Duration.ofHours(4).toMillis());
            trigger(
                    new SessionKey("00@2", session, "Consumer"),
                    "lock",
                    salt,
                    provider.id,
                    new Value.Int(12 * CREDIT),
                    new Value.Int(CREDIT),
                    until,
                    ValueList.of());
            pass(Duration.ofSeconds(30));
            vmsRun = true;
            provider.trigger(
                    new SessionKey("01@2", session, "Provider"),
                    "ready",
                    identities.signer(VM_KEY).peerId(),
                    ByteString.of(new byte[Hash.BYTES]),
                    new Text("vm"));
        }

        private void trigger(SessionKey key, String name, Value... arguments) {
            take(new SessionCommand.Trigger(key, name, List.of(arguments)).toInput());
        }

        long blocks(String type) {
            return peer.chain()
                    .history()
                    .filter(block -> block.type().equals(type))
                    .count();
        }

        RestoredAccount account() {
            return RestoredAccount.of(ProtocolV2.money(peer).orElseThrow());
        }

        /** The free money of all members in this member's ledger. */
        List<Long> balances() {
            return members.stream()
                    .map(member -> peer.money().orElseThrow().counted().freeMicros(member.id))
                    .toList();
        }

        @Override
        public void send(int to, byte[] payload) {
            byte[] sent = cutsAnswers && Recall.isAnswer(payload)
                    ? new Recall.Answer(
                                    Recall.of(peer, members.get(to).id).head(),
                                    Collections.nCopies(200, ByteString.of(new byte[1])))
                            .toFrame()
                    : payload;
            after(20_000_000, () -> members.get(to).take(new Input.MessageReceived(index, sent)));
        }

        @Override
        public void startTimer(long timer, long delayNanos) {
            long order = orders;
            timers.put(timer, order);
            after(delayNanos, () -> {
                if (timers.remove(timer, order)) {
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
            disk.add(entry);
        }

        @Override
        public void emit(String event, byte[] detail) {}

        @Override
        public OptionalInt address(PeerId other) {
            return IntStream.range(0, members.size())
                    .filter(i -> members.get(i).id.equals(other))
                    .findFirst();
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
            hasMetTwin |= reason == PeerRefusal.ANOTHER_SELF;
        }

        @Override
        public void learnt(GossipItem item) {}

        @Override
        public void proved(ConflictProof proof) {
            forked.add(proof.principal());
        }

        @Override
        public MoneyObserver ofMoney() {
            return new MoneyObserver() {
                @Override
                public void lied(PeerId liar) {
                    convicted.add(liar);
                }
            };
        }
    }

    private final class Vms implements ComputePort {
        @Override
        public Optional<Signature> answer(Hash session, ByteString nonce) {
            return vmsRun
                    ? Optional.of(identities.signer(VM_KEY).sign(ComputeNatives.statement(session, nonce, hasher)))
                    : Optional.empty();
        }

        @Override
        public boolean isConnected(Hash session, PeerId provider) {
            return vmsRun;
        }

        @Override
        public boolean confirmsMisuse(Hash session, String classification, Hash evidence) {
            return false;
        }
    }
}
