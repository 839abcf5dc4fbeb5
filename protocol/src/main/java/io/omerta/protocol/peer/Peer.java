package io.omerta.protocol.peer;

import io.omerta.protocol.account.PeerKnowledge;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.SignedHeader;
import io.omerta.protocol.gossip.GossipInput;
import io.omerta.protocol.gossip.GossipNode;
import io.omerta.protocol.health.Beacon;
import io.omerta.protocol.health.BeaconPort;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.MemberNode;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.LedgerSetup;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionHost;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.wire.Fingerprint;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.StructuralHash;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One peer: its sessions, its gossip, the exchange of chains, and what it knows of others.
 *
 * <p>Results that its sessions come to become items of gossip; heads that gossip brings are recorded in the own chain, each
 * now and then, and the chains of neighbours, and of those whom a session has shown, are fetched behind them: whoever shows
 * others another history is found out by that. Two locks that may exceed a balance are looked into by fetching the chain
 * that tells. Who is proved to have contradicted himself has no funds in the eyes of this peer, which
 * hence accepts no lock of his.
 *
 * <p>Frames, the entries of the journal and the numbers of timers keep the parts apart: sessions have the timers from 0 up.
 */
public final class Peer implements Machine {
    /**
     * What a peer rests on.
     *
     * @param chain as it was before the peer's first input; what is appended since comes from the journal
     * @param transactions that the peer takes part in, transactions 00 and 02 among them
     * @param grantsMicros new money and whom the distribution gives it to; what else peers have, results and chains tell
     * @param compute machines that sessions are about
     * @param beacons that decide whose health is checked, and by whom
     * @param money its ledger; none for a peer that takes part in version 1 alone
     */
    public record Setup(
            NodeIdentity identity,
            Chain chain,
            List<TransactionSpec> transactions,
            AddressBook addresses,
            SortedMap<PeerId, Long> grantsMicros,
            ComputePort compute,
            BeaconPort beacons,
            Optional<LedgerSetup> money,
            PeerLimits limits) {
        public Setup {
            transactions = List.copyOf(transactions);
            grantsMicros = Collections.unmodifiableSortedMap(new TreeMap<>(grantsMicros));
        }

        /** Of a peer without money of version 2. */
        public Setup(
                NodeIdentity identity,
                Chain chain,
                List<TransactionSpec> transactions,
                AddressBook addresses,
                SortedMap<PeerId, Long> grantsMicros,
                ComputePort compute,
                BeaconPort beacons,
                PeerLimits limits) {
            this(identity, chain, transactions, addresses, grantsMicros, compute, beacons, Optional.empty(), limits);
        }

        /** The same peer with a ledger. */
        public Setup with(LedgerSetup ledger) {
            return new Setup(
                    identity,
                    chain,
                    transactions,
                    addresses,
                    grantsMicros,
                    compute,
                    beacons,
                    Optional.of(ledger),
                    limits);
        }

        /** Of a peer that follows no beacon, and hence takes part in no health checks. */
        public Setup(
                NodeIdentity identity,
                Chain chain,
                List<TransactionSpec> transactions,
                AddressBook addresses,
                SortedMap<PeerId, Long> grantsMicros,
                ComputePort compute,
                PeerLimits limits) {
            this(identity, chain, transactions, addresses, grantsMicros, compute, BeaconPort.none(), limits);
        }
    }

    private final PeerObserver observer;
    private final PeerParts parts;
    private final ChainGossip chains;

    public Peer(Setup setup, PeerObserver observer) {
        this(setup, observer, UnaryOperator.identity());
    }

    /** @param senses what the machines of sessions are told in place of what the peer knows, for peers that lie */
    public Peer(Setup setup, PeerObserver observer, UnaryOperator<NativeLibrary> senses) {
        this(setup, observer, senses, Programs.of(setup.transactions(), setup.identity()));
    }

    /** @param programs of the peer's transactions, which it may share with peers of its thread that have the same terms */
    public Peer(Setup setup, PeerObserver observer, UnaryOperator<NativeLibrary> senses, Programs programs) {
        this(new PeerParts(setup, observer, senses, programs, null));
    }

    Peer(Setup setup, PeerObserver observer, ReplayedPeer.@Nullable Handover ledger) {
        this(new PeerParts(
                setup,
                observer,
                UnaryOperator.identity(),
                Programs.of(setup.transactions(), setup.identity()),
                ledger));
    }

    private Peer(PeerParts parts) {
        this.observer = parts.observer;
        this.parts = parts;
        this.chains = new ChainGossip(parts);
    }

    /** The own chain as it is now. */
    public Chain chain() {
        return parts.sessions.chain();
    }

    V2Reserve reserve() {
        return parts.reserve;
    }

    /** The verified blocks that this peer holds of another's chain; the oldest may have been dropped. */
    public Optional<Chain> chainOf(PeerId owner) {
        return Optional.ofNullable(parts.chains.end(owner));
    }

    public SessionHost sessions() {
        return parts.sessions;
    }

    SessionHost.Setup sessionSetup() {
        return parts.sessionSetup;
    }

    public GossipNode gossip() {
        return parts.gossip;
    }

    /** The ledger, unless this peer runs only protocol v1. */
    public Optional<PeerLedger> money() {
        return Optional.ofNullable(parts.money).map(LedgerHost::ledger);
    }

    /** The member list in force here. */
    public Membership members() {
        return memberNode().map(MemberNode::membership).orElse(Membership.NONE);
    }

    /** The part that compares member lists, if this peer has a ledger. To be read between two inputs only. */
    public Optional<MemberNode> memberNode() {
        return Optional.ofNullable(parts.money).map(LedgerHost::members);
    }

    /** The peers whose chains this one has seen, also before a restart. */
    public List<PeerId> acquaintances() {
        return parts.views.peers();
    }

    /** See {@link InviteAnchors}. To be read between two inputs only. */
    public Optional<List<PeerId>> inviteAnchors(Predicate<PeerId> isConnected) {
        return money().flatMap(money -> InviteAnchors.of(chain().owner(), money, parts.views, isConnected));
    }

    /** Whether both ends of the link to a neighbour have offered a feature. */
    public boolean uses(PeerId neighbour, Feature feature) {
        return parts.negotiation.uses(neighbour, feature);
    }

    /** The height up to which the chain of another is known, -1 if it is not. */
    public long knows(PeerId owner) {
        Chain known = parts.chains.end(owner);
        return known == null ? -1 : known.height();
    }

    /** The beacon of an epoch that this peer follows. */
    public Optional<Beacon> beacon(long epoch) {
        return parts.v1.beacon(epoch);
    }

    public PeerKnowledge knowledge() {
        return parts.v1.knowledge();
    }

    /** What a peer was ever given or paid in version 1, as far as known, in micro-credits; nothing if he is proved a liar. */
    public long incomeMicros(PeerId peer) {
        return parts.v1.incomeMicros(peer);
    }

    /** For the migration of v1 balances. */
    public ProtocolV1 v1() {
        return parts.v1;
    }

    /**
     * By which two peers that have taken the same inputs are known to be in the same state: the own chain, the machines of
     * all sessions, and how much gossip is kept and waits.
     */
    public Fingerprint fingerprint() {
        StructuralHash hash = new StructuralHash().add(chain().checkpoint().hash());
        parts.sessions.addTo(hash);
        hash.add(parts.gossip.waiting());
        return new Fingerprint(hash.high(), hash.low());
    }

    /**
     * A journal from which the same peer is restored, without the inputs of sessions that have ended and the items that are
     * no longer kept. A host calls it for a peer that has taken no input, and puts the result in place of the journal.
     *
     * @throws IllegalArgumentException if the journal was written by another version of the program
     */
    public static List<byte[]> compacted(Setup setup, long nowNanos, List<byte[]> journal) {
        return CompactedJournal.of(setup, nowNanos, journal);
    }

    /**
     * The journal of a peer that has done nothing but see the heads of others.
     *
     * @param heads verified when they are read
     */
    public static List<byte[]> journalOf(List<SignedHeader> heads, long seenMillis) {
        return heads.stream()
                .map(head -> PeerJournal.Part.HEADS.entry(SeenHead.CODEC.encode(new SeenHead(seenMillis, head))))
                .toList();
    }

    /**
     * The journal of a peer that has done nothing but learn what others hold that it has signed: with this behind its own it will
     * contradict none of it.
     *
     * @param statements as {@link #signedBy} of others gives them; verified when they are read
     */
    public static List<byte[]> journalOfSigned(List<byte[]> statements, long nowMillis) {
        return Recovery.recalled(statements, nowMillis);
    }

    /**
     * What is to be written behind a journal before a peer acts on it with money of version 2; nothing if it did so before.
     * Programs that know only version 1 refuse the journal from then on.
     *
     * @param believedMicros whom the peer believes from the start, and for how much
     */
    public static List<byte[]> journalOfMoney(
            List<byte[]> journal, SortedMap<PeerId, Long> believedMicros, long nowMillis) {
        return PeerJournal.missing(journal, believedMicros, nowMillis);
    }

    /** Statements of money of version 2 that this peer holds and another has signed, for one that may have lost them. */
    public List<byte[]> signedBy(PeerId peer) {
        return parts.recovery.signedBy(peer);
    }

    Recall.Answer recalled(PeerId asker) {
        return parts.recovery.answer(asker);
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        PeerTurn turn = new PeerTurn(parts, nowNanos, effects);
        for (ProtocolVersion version : parts.versions) {
            version.beforeInput(turn);
        }
        if (!parts.recovery.takes(input, turn) && !isTakenByAVersion(input, turn)) {
            dispatch(input, turn);
        }
        parts.recovery.after(input, turn);
        turn.settle();
        for (ProtocolVersion version : parts.versions) {
            version.afterInput(turn);
        }
    }

    private boolean isTakenByAVersion(Input input, PeerTurn turn) {
        for (ProtocolVersion version : parts.versions) {
            if (version.takes(input, turn)) {
                return true;
            }
        }
        return false;
    }

    private void dispatch(Input input, PeerTurn turn) {
        PeerCommand own = input instanceof Input.Command command ? PeerCommand.of(command) : null;
        MemberCommand ofList = input instanceof Input.Command command ? MemberCommand.of(command) : null;
        if (input instanceof Input.Start start) {
            start(PeerJournal.split(start.journal()), turn);
        } else if (input instanceof Input.MessageReceived message) {
            receive(message, turn);
        } else if (input instanceof Input.TimerFired fired && fired.timer() < 0) {
            expire(fired.timer(), turn);
        } else if (own != null) {
            obey(own, turn);
        } else if (ofList != null && parts.money != null) {
            parts.money.obey(ofList, turn);
        } else {
            parts.sessions.on(turn.nowNanos, input, turn.ofSessions());
        }
    }

    private void start(PeerJournal journal, PeerTurn turn) {
        for (byte[] entry : journal.heads()) {
            if (SeenHead.CODEC.parse(entry) instanceof Parsed.Read<SeenHead> read) {
                parts.views.observe(read.record().header(), read.record().seenMillis());
            }
        }
        parts.gossip.on(turn.nowMillis(), new GossipInput.Start(journal.gossip()), turn);
        for (ProtocolVersion version : parts.versions) {
            version.start(journal, turn);
        }
        parts.sessions.on(turn.nowNanos, new Input.Start(journal.sessions()), turn.ofSessions());
        chains.start(turn);
    }

    private void receive(Input.MessageReceived message, PeerTurn turn) {
        Frame frame = Frame.of(parts.sessionSetup.programs().received(message.parcel()));
        if (frame == null) {
            observer.refused(PeerRefusal.NO_FRAME, message.payload().length + " bytes");
            return;
        }
        if (frame.kind() == Frame.Kind.SESSION) {
            // Envelopes are signed: whom the link is with does not matter.
            Input.MessageReceived ofSession = new Input.MessageReceived(message.from(), frame.content());
            if (parts.following.isReady(ofSession, turn)) {
                parts.sessions.on(turn.nowNanos, ofSession, turn.ofSessions());
            }
            return;
        }
        Optional<PeerId> from = parts.setup.addresses().peer(message.from());
        if (from.isEmpty()) {
            observer.refused(PeerRefusal.UNKNOWN_SENDER, "address " + message.from());
            return;
        }
        switch (frame.kind()) {
            case CHAIN_REQUEST -> parts.exchange.receiveRequest(from.get(), frame.payload(), turn.nowMillis(), turn);
            case MONEY, MEMBERS -> passToItsVersion(from.get(), frame, turn);
            case CHAIN_PAGE -> parts.exchange.receivePage(from.get(), frame.payload(), turn.nowMillis(), turn);
            case NEW_BLOCKS -> chains.receiveNewBlocks(from.get(), frame.payload(), turn);
            case FEATURES -> receiveFeatures(from.get(), frame.payload(), turn);
            default -> parts.gossip.on(turn.nowMillis(), new GossipInput.Received(from.get(), frame.payload()), turn);
        }
    }

    private void receiveFeatures(PeerId from, byte[] payload, PeerTurn turn) {
        if (parts.negotiation.receive(from, payload, turn)) {
            parts.gossip.setQuiet(from, uses(from, Feature.QUIET_CHAINS));
            for (ProtocolVersion version : parts.versions) {
                version.onNegotiated(from, parts.negotiation, turn);
            }
        }
    }

    private void passToItsVersion(PeerId from, Frame frame, PeerTurn turn) {
        boolean isTaken = false;
        for (ProtocolVersion version : parts.versions) {
            isTaken |= version.onFrame(from, frame, turn);
        }
        if (!isTaken) {
            observer.refused(PeerRefusal.NO_FRAME, "money of version 2");
        }
    }

    private void expire(long timer, PeerTurn turn) {
        if (ChainGossip.owns(timer)) {
            chains.expire(timer, turn);
        } else if (timer == Negotiation.TIMER) {
            parts.negotiation.retry(turn);
        } else {
            for (ProtocolVersion version : parts.versions) {
                version.onTimer(timer, turn);
            }
        }
    }

    private void obey(PeerCommand command, PeerTurn turn) {
        if (command instanceof PeerCommand.NeighbourJoined joined) {
            parts.negotiation.join(joined.peer(), turn);
        } else if (command instanceof PeerCommand.NeighbourLeft left) {
            parts.negotiation.leave(left.peer());
            chains.leave(left.peer(), turn);
        }
        for (ProtocolVersion version : parts.versions) {
            version.onCommand(command, turn);
        }
        if (command instanceof PeerCommand.NeighbourJoined joined) {
            chains.join(joined.peer(), turn);
        }
    }
}
