package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainGap;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.SignedHeader;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What runs in place of a peer after a start: it signs nothing, and finds out from the neighbours whether they know more of this
 * peer's own statements than it does itself. That is so when its disk was put back to an earlier state. If their blocks follow
 * its own, it takes them. If blocks are lost or differ, a peer of protocol v2 continues after a {@link ChainGap}; one of protocol v1
 * must not run.
 *
 * <p>{@link #on} emits {@link #DONE} once, when the {@link #state} is final.
 */
public final class ChainRecovery implements Machine {
    /** How far it has come. */
    public enum State {
        /** There is nobody to ask. */
        ALONE("no neighbour is connected that could report the height of this node's chain", false),
        ASKING("neighbours are being asked how far this node's chain goes", false),
        /** They know the head of a longer chain, but not its blocks. Protocol v1 only. */
        BLOCKS_MISSING("a neighbour has seen later blocks of this node, but nobody who is connected has them", false),
        /** The folder is a copy: had the original gone on, that would show by now or soon. */
        LISTENING(
                "this folder was copied or restored: the node listens whether the original still runs, by default for a minute",
                false),
        /** The same, after the usual time for it. */
        AMONG_STRANGERS(
                "this folder was copied or restored, and no neighbour knows its chain: the node waits for one who does,"
                        + " by default for ten minutes",
                false),
        /** What is signed with a clock that is ahead cannot be taken back. */
        CLOCK_IN_DOUBT(
                "the neighbours have not confirmed this node's clock, which may be wrong; check the date and time of this computer",
                false),
        /** The chain is as long as others know it. */
        WHOLE("the chain is whole", true),
        /** Blocks are lost, and the chain continues after them. */
        WITH_GAP("the chain continues after blocks that are lost", true),
        /** Others know another history. Protocol v1 only. */
        FORKED("others know another history of this node", true);

        private final String meaning;
        private final boolean isFinal;

        State(String meaning, boolean isFinal) {
            this.meaning = meaning;
            this.isFinal = isFinal;
        }

        /** For people, a part of a sentence. */
        public String meaning() {
            return meaning;
        }

        public boolean isFinal() {
            return isFinal;
        }
    }

    /**
     * What the recollection begins with.
     *
     * @param chain as far as this peer has it, or null if it has lost all of it
     * @param isCopy whether what the peer has may be older than what it has said
     * @param recalled what this peer answers to others who ask the same
     * @param allowsGap whether the peer may continue without all its blocks
     * @param formerMillis see {@link Recovery#formerMillis}
     * @param isForgottenLock whether a statement shows that the disk was put back, even if no head does
     */
    public record Setup(
            NodeIdentity identity,
            @Nullable Chain chain,
            boolean isCopy,
            AddressBook addresses,
            Function<PeerId, Recall.Answer> recalled,
            Patience patience,
            boolean allowsGap,
            long formerMillis,
            Predicate<byte[]> isForgottenLock) {
        /** For a peer that needs its whole chain, and was never restored. */
        public Setup(
                NodeIdentity identity,
                @Nullable Chain chain,
                boolean isCopy,
                AddressBook addresses,
                Function<PeerId, Recall.Answer> recalled,
                Patience patience) {
            this(identity, chain, isCopy, addresses, recalled, patience, false, Long.MIN_VALUE, statement -> false);
        }

        /** @param past has read the journal, and takes no further input */
        public static Setup of(
                Peer.Setup peer,
                Peer past,
                long nowMillis,
                boolean isCopy,
                Function<PeerId, Recall.Answer> recalled,
                Patience patience) {
            return new Setup(
                    peer.identity(),
                    past.chain(),
                    isCopy,
                    peer.addresses(),
                    recalled,
                    patience,
                    Recovery.allowsGap(peer, nowMillis),
                    Recovery.formerMillis(past),
                    statement -> Recovery.isForgottenLock(past, statement));
        }
    }

    /**
     * How long it waits, each from when the first neighbour was there.
     *
     * @param settlingMillis for further neighbours
     * @param answersMillis for those who do not answer
     * @param copyMillis as a copy, for a sign of the original; its peers notice two nodes of one identity within that time
     * @param strangersMillis as a copy, for somebody who knows the chain at all
     */
    public record Patience(long settlingMillis, long answersMillis, long copyMillis, long strangersMillis) {
        public static final Patience USUAL = new Patience(2_000, 15_000, 60_000, 600_000);
    }

    /** Emitted when the state is final. */
    public static final String DONE = "recollected";

    private static final long TICK_TIMER = -1;
    private static final long TICK_NANOS = 500_000_000;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long AGAIN_MILLIS = 5_000;
    private static final int STATEMENTS_MAX = 4_096;

    /** What a neighbour was asked, and has told. */
    private static final class Telling {
        long from;
        long stepBack = 1;
        long askedMillis;
        boolean isDone;
        boolean knowsChain;
    }

    private final Setup setup;
    private final BooleanSupplier isClockConfirmed;
    private final RecoveredChain own;
    private final TreeMap<PeerId, Telling> neighbours = new TreeMap<>();
    private final Set<PeerId> met = new TreeSet<>();
    private final Set<ByteString> statements = new LinkedHashSet<>();

    /** What this peer has signed and still holds. */
    private final Set<ByteString> known;

    private boolean isCopy;
    private long firstMillis = -1;
    private long extendedMillis = Long.MIN_VALUE / 2;

    private State state = State.ALONE;

    public ChainRecovery(Setup setup) {
        this(setup, () -> true);
    }

    /** @param isClockConfirmed is asked when nothing else is left to wait for, until it says yes */
    public ChainRecovery(Setup setup, BooleanSupplier isClockConfirmed) {
        this.setup = setup;
        this.isClockConfirmed = isClockConfirmed;
        this.own = new RecoveredChain(setup.identity(), setup.chain(), setup.formerMillis());
        this.known = new LinkedHashSet<>(
                setup.recalled().apply(setup.identity().peerId()).statements());
        this.isCopy = setup.isCopy() || setup.chain() == null;
    }

    /**
     * For a peer that is restored, with the usual waits. {@link RestoredJournal} makes its next journal of the result.
     *
     * @param backup its journal at an earlier time; empty if only its keys are left
     */
    public static ChainRecovery ofBackup(Peer.Setup setup, long nowNanos, List<byte[]> backup) {
        Peer past = new Peer(setup, PeerObserver.none());
        past.on(nowNanos, new Input.Start(backup), new NoEffects());
        return new ChainRecovery(Setup.of(
                setup, past, nowNanos / NANOS_PER_MILLI, true, asker -> Recall.of(past, asker), Patience.USUAL));
    }

    /** All who were neighbours meanwhile. */
    Set<PeerId> met() {
        return met;
    }

    public State state() {
        return state;
    }

    /** The chain as far as it is known by now, or null. */
    public @Nullable Chain chain() {
        return own.chain();
    }

    /** The blocks that others had and this peer had not, in order. */
    public List<Block> added() {
        return own.added();
    }

    /** Whether this peer may have said more than it remembers, so that it must not go on with its sessions. */
    public boolean isCopy() {
        return isCopy;
    }

    /** The highest head of this peer that anybody has told of, or null. */
    public @Nullable SignedHeader highest() {
        return own.highest();
    }

    /** A head that the own chain does not have, though it is long enough, or null. */
    public @Nullable SignedHeader contradiction() {
        return own.contradiction();
    }

    /** What else neighbours say that this peer has signed, and it does not hold; nothing is verified. */
    public List<byte[]> statements() {
        return statements.stream().map(ByteString::toByteArray).toList();
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        if (state.isFinal()) {
            return;
        }
        long nowMillis = Math.floorDiv(nowNanos, NANOS_PER_MILLI);
        if (input instanceof Input.MessageReceived message) {
            setup.addresses()
                    .peer(message.from())
                    .ifPresent(from -> receive(from, message.payload(), nowMillis, effects));
        } else if (input instanceof Input.Command command) {
            obey(PeerCommand.of(command), nowMillis, effects);
        } else {
            neighbours.forEach((peer, telling) -> askAgain(peer, telling, nowMillis, effects));
            effects.startTimer(TICK_TIMER, TICK_NANOS);
        }
        state = contradiction() != null && !setup.allowsGap() ? State.FORKED : judge(nowMillis);
        if (state.isFinal()) {
            effects.emit(DONE, new byte[0]);
        }
    }

    private void obey(@Nullable PeerCommand command, long nowMillis, Effects effects) {
        if (command instanceof PeerCommand.NeighbourJoined joined) {
            firstMillis = firstMillis < 0 ? nowMillis : firstMillis;
            Telling telling = new Telling();
            neighbours.put(joined.peer(), telling);
            met.add(joined.peer());
            ask(joined.peer(), telling, Math.max(0, height()), nowMillis, effects);
        } else if (command instanceof PeerCommand.NeighbourLeft left) {
            neighbours.remove(left.peer());
        }
    }

    private long height() {
        return own.height();
    }

    private void ask(PeerId peer, Telling telling, long fromHeight, long nowMillis, Effects effects) {
        telling.from = fromHeight;
        telling.askedMillis = nowMillis;
        telling.isDone = false;
        send(peer, Recall.question(), effects);
        ChainRequest request = new ChainRequest(setup.identity().peerId(), fromHeight);
        send(peer, Frame.Kind.CHAIN_REQUEST.frame(ChainRequest.CODEC.encode(request)), effects);
    }

    /** Messages may be lost, and a neighbour may learn meanwhile what it did not know. */
    private void askAgain(PeerId peer, Telling telling, long nowMillis, Effects effects) {
        boolean isWorthIt = !telling.isDone || own.lacksBlocks() || chain() == null;
        if (isWorthIt && nowMillis - telling.askedMillis >= AGAIN_MILLIS) {
            ask(peer, telling, telling.isDone ? height() + 1 : telling.from, nowMillis, effects);
        }
    }

    private void send(PeerId peer, byte[] frame, Effects effects) {
        OptionalInt address = setup.addresses().address(peer);
        if (address.isPresent()) {
            effects.send(address.getAsInt(), frame);
        }
    }

    private void receive(PeerId from, byte[] message, long nowMillis, Effects effects) {
        if (Recall.isQuestion(message)) {
            send(from, setup.recalled().apply(from).toFrame(), effects);
            return;
        }
        Recall.Answer answer = Recall.parse(message);
        if (answer != null) {
            take(answer);
            return;
        }
        Frame frame = Frame.parse(message);
        if (frame != null && frame.kind() == Frame.Kind.CHAIN_REQUEST) {
            give(from, frame.payload(), effects);
        } else if (frame != null
                && frame.kind() == Frame.Kind.CHAIN_PAGE
                && ChainPage.CODEC.parse(frame.payload()) instanceof Parsed.Read<ChainPage> read) {
            Telling telling = neighbours.get(from);
            ChainPage page = read.record();
            if (telling != null
                    && !telling.isDone
                    && page.owner().equals(setup.identity().peerId())
                    && page.fromHeight() == telling.from) {
                take(from, page.blocks(), telling, nowMillis, effects);
            }
        }
    }

    /** Others may be in the same state, and must not wait for this one. */
    private void give(PeerId from, byte[] payload, Effects effects) {
        if (ChainRequest.CODEC.parse(payload) instanceof Parsed.Read<ChainRequest> read) {
            ChainRequest request = read.record();
            Chain chain = chain();
            boolean has = chain != null
                    && !mayBeNew()
                    && contradiction() == null
                    && request.owner().equals(chain.owner())
                    && chain.blockAt(request.fromHeight()) != null;
            ChainPage page = new ChainPage(
                    request.owner(),
                    request.fromHeight(),
                    has && chain != null ? chain.page(request.fromHeight(), chain.height()) : null);
            send(from, Frame.Kind.CHAIN_PAGE.frame(ChainPage.CODEC.encode(page)), effects);
        }
    }

    /** A node that was restored from its keys has made up its first block. Showing that would prove a fork. */
    private boolean mayBeNew() {
        return setup.allowsGap() && isCopy && height() == 0;
    }

    private void take(Recall.Answer answer) {
        if (answer.head() != null) {
            own.take(answer.head());
        }
        for (ByteString statement : answer.signed()) {
            if (!known.contains(statement) && statements.size() < STATEMENTS_MAX && statements.add(statement)) {
                isCopy = isCopy || setup.isForgottenLock().test(statement.toByteArray());
            }
        }
    }

    private void take(PeerId from, @Nullable ChainSegment page, Telling telling, long nowMillis, Effects effects) {
        if (page == null) {
            long first = own.firstHeight();
            if (telling.from <= first || telling.from > height() || telling.knowsChain) {
                telling.isDone = true; // it knows nothing, or nothing more
            } else {
                // It has seen less than this peer has: perhaps of the same history, perhaps not.
                long back = telling.stepBack;
                telling.stepBack *= 2;
                ask(from, telling, Math.max(first, telling.from - back), nowMillis, effects);
            }
            return;
        }
        telling.knowsChain = true;
        List<Block> blocks = page.blocks();
        long before = height();
        if (own.take(blocks)) {
            isCopy |= height() > before;
            extendedMillis = height() > before ? nowMillis : extendedMillis;
            ask(from, telling, blocks.get(blocks.size() - 1).height() + 1, nowMillis, effects);
        } else {
            telling.isDone = true; // who says what is false is not asked again
        }
    }

    private State judge(long nowMillis) {
        if (neighbours.isEmpty()) {
            return State.ALONE;
        }
        Patience patience = setup.patience();
        long waited = nowMillis - firstMillis;
        boolean isAnswered = neighbours.values().stream().allMatch(telling -> telling.isDone);
        boolean lacksBlocks = own.lacksBlocks();
        boolean isKnown = lacksBlocks || neighbours.values().stream().anyMatch(telling -> telling.knowsChain);
        isCopy |= lacksBlocks;
        if (lacksBlocks && !setup.allowsGap()) {
            return isAnswered ? State.BLOCKS_MISSING : State.ASKING;
        }
        if (lacksBlocks && nowMillis - extendedMillis < patience.answersMillis()) {
            return State.ASKING;
        }
        if (chain() == null
                || waited < patience.settlingMillis()
                || (!isAnswered && !lacksBlocks && waited < patience.answersMillis())) {
            return State.ASKING;
        }
        if (isCopy && waited < patience.copyMillis()) {
            return State.LISTENING;
        }
        if (isCopy && !isKnown && waited < patience.strangersMillis()) {
            return State.AMONG_STRANGERS;
        }
        if (!isClockConfirmed.getAsBoolean()) {
            return State.CLOCK_IN_DOUBT;
        }
        return lacksBlocks || (mayBeNew() && !isKnown) ? State.WITH_GAP : State.WHOLE;
    }
}
