package io.omerta.sim.network.club;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.peer.ChainRecovery;
import io.omerta.protocol.peer.NodeLimits;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.PeerLimits;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.Recall;
import io.omerta.protocol.peer.RestoredJournal;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A member's node from one start to the next. Like a live node, it runs a {@link ChainRecovery} first and then the {@link Peer}. */
final class V2Node implements Machine {
    private static final int COMPACTED_FROM_ENTRIES = 1_000;

    /** A recovery polls twice a second. One that waits for hours is polled ever less often, down to this. */
    private static final long POLL_NANOS_MAX = 30 * VirtualTime.MINUTE;

    private final Club club;
    private final Member member;
    private final PeerObserver observer;
    private final ComputePort vms;
    private final Set<Long> recoveryTimers = new TreeSet<>();
    private final Set<PeerId> neighbours = new LinkedHashSet<>();
    private final List<Input> waiting = new ArrayList<>();
    private @Nullable ChainRecovery recovery;
    private @Nullable Peer peer;
    private long changedNanos;

    V2Node(Club club, Member member, PeerObserver observer, ComputePort vms) {
        this.club = club;
        this.member = member;
        this.observer = observer;
        this.vms = vms;
    }

    @Override
    public void on(long nowNanos, Input input, Effects host) {
        if (input instanceof Input.MessageReceived message && !member.neighbours.get(message.from())) {
            return;
        }
        Effects effects = new OwnEffects(host);
        if (input instanceof Input.Start) {
            listen(nowNanos, effects);
        } else if (recovery != null) {
            recover(recovery, nowNanos, input, effects);
        } else if (peer != null) {
            peer.on(nowNanos, input, effects);
        }
    }

    private void listen(long nowNanos, Effects effects) {
        Peer past = past(nowNanos);
        ChainRecovery asking = new ChainRecovery(ChainRecovery.Setup.of(
                setup(),
                past,
                nowNanos / VirtualTime.MILLISECOND,
                member.isCopy,
                asker -> Recall.of(past, asker),
                ChainRecovery.Patience.USUAL));
        recovery = asking;
        changedNanos = club.nowNanos();
        member.obstacle = asking.state().meaning();
        start(asking, List.of(), nowNanos, effects);
    }

    private Peer past(long nowNanos) {
        if (member.peer != null
                && member.journal.size() > Math.max(COMPACTED_FROM_ENTRIES, 2 * member.compactedEntries)) {
            long writtenNanos = club.ledger(member.node).nowSeconds() * VirtualTime.SECOND;
            member.journal = new ArrayList<>(Peer.compacted(setup(), writtenNanos, member.journal));
            member.compactedEntries = member.journal.size();
        }
        if (member.peer != null) {
            return member.peer; // has the same chain and statements, and saves a replay
        }
        Peer past = new Peer(setup(), PeerObserver.none(), UnaryOperator.identity(), club.programs);
        past.on(nowNanos, new Input.Start(member.journal), new NoEffects());
        return past;
    }

    private void recover(ChainRecovery asking, long nowNanos, Input input, Effects effects) {
        if (input instanceof Input.Command command) {
            PeerCommand change = PeerCommand.of(command);
            if (change instanceof PeerCommand.NeighbourJoined joined) {
                neighbours.add(joined.peer());
                changedNanos = club.nowNanos();
                List.copyOf(recoveryTimers).forEach(timer -> effects.startTimer(timer, 0));
            } else if (change instanceof PeerCommand.NeighbourLeft left) {
                neighbours.remove(left.peer());
            } else {
                waiting.add(input);
                return;
            }
        }
        asking.on(nowNanos, input, effects);
        member.obstacle = asking.state().meaning();
        if (asking.state().isFinal() && asking.state() != ChainRecovery.State.FORKED) {
            recoveryTimers.forEach(effects::cancelTimer);
            recovery = null;
            act(asking, nowNanos, effects);
        }
    }

    private void act(ChainRecovery asked, long nowNanos, Effects effects) {
        long nowMillis = nowNanos / VirtualTime.MILLISECOND;
        if (asked.isCopy()) {
            member.journal = new ArrayList<>(RestoredJournal.of(setup(), nowNanos, member.journal, asked));
            member.restoredMinute = club.minute();
        } else {
            member.journal.addAll(Peer.journalOfSigned(asked.statements(), nowMillis));
        }
        member.journal.addAll(
                Peer.journalOfMoney(member.journal, club.setup(member.node).introducedMicros(), nowMillis));
        if (member.hasNewInvite) {
            member.hasNewInvite = false;
            member.journal = new ArrayList<>(
                    RestoredJournal.trusting(setup(), nowNanos, member.journal, club.peer(member.inviter)));
        }
        member.isCopy = false;
        Peer acting = new Peer(setup(), observer, UnaryOperator.identity(), club.programs);
        peer = acting;
        member.peer = acting;
        start(acting, member.journal, nowNanos, effects);
        member.obstacle = "";
        waiting.forEach(command -> acting.on(nowNanos, command, effects));
        waiting.clear();
    }

    private void start(Machine machine, List<byte[]> journal, long nowNanos, Effects effects) {
        machine.on(nowNanos, new Input.Start(journal), effects);
        neighbours.forEach(other -> machine.on(nowNanos, new PeerCommand.NeighbourJoined(other).toInput(), effects));
    }

    private Peer.Setup setup() {
        PeerLimits live = NodeLimits.V2;
        long gossip = club.spec.chainGossipMillis();
        return new Peer.Setup(
                        member.identity,
                        member.chain,
                        club.spec.protocol().known(),
                        club.addresses(),
                        new TreeMap<>(),
                        vms,
                        live.withIntervals(
                                gossip,
                                gossip * live.comparisonMillis() / live.keepaliveMillis(),
                                gossip * live.requestMillis() / live.keepaliveMillis()))
                .with(club.setup(member.node));
    }

    /** Writes to the member's disk, and sends only over its connections. */
    private final class OwnEffects extends ForwardedEffects {
        private final Effects host;

        OwnEffects(Effects host) {
            super(host);
            this.host = host;
        }

        @Override
        public void send(int to, byte[] payload) {
            send(to, new Parcel.Bytes(payload));
        }

        @Override
        public void send(int to, Parcel payload) {
            if (member.neighbours.get(to)) {
                host.send(to, payload);
            }
        }

        @Override
        public void startTimer(long timer, long delayNanos) {
            long leastNanos = 0;
            if (recovery != null) {
                recoveryTimers.add(timer);
                leastNanos = Math.min(POLL_NANOS_MAX, (club.nowNanos() - changedNanos) / 8);
            }
            host.startTimer(timer, Math.max(leastNanos, delayNanos));
        }

        @Override
        public void append(byte[] entry) {
            member.journal.add(entry);
        }

        @Override
        public boolean keepsEntries() {
            return true;
        }
    }
}
