package io.omerta.protocol.peer;

import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.wire.PeerId;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the ledger of protocol v2 needs of a peer beyond {@link LedgerHost}: its checkups, the steward's reserve, and the notice of
 * neighbours that run only v1.
 */
public final class ProtocolV2 implements ProtocolVersion {
    /** Who knows version 2 says something each minute. */
    private static final long SILENCE_MILLIS = 3 * MoneyNode.TICK_MILLIS;

    private final MoneyNode node;
    private final PeerObserver observer;
    private final V2Checkups checkups;
    private final V2Reserve reserve;

    /** Neighbours that have not said anything of money yet, and since when they are there. */
    private final TreeMap<PeerId, Long> silent = new TreeMap<>();

    /** Those of whom the observer was told that they stay silent. They may only have been listening, after a restore. */
    private final TreeSet<PeerId> mute = new TreeSet<>();

    private ProtocolV2(MoneyNode node, Peer.Setup setup, V2Reserve reserve, PeerObserver observer) {
        this.node = node;
        this.observer = observer;
        this.checkups = new V2Checkups(
                setup.identity(),
                setup.transactions(),
                setup.limits().features().contains(Feature.QUIET_CHAINS));
        this.reserve = reserve;
        node.exemptFromTrust(lock -> reserve.stewardship().isPortion(lock));
    }

    /** Empty for the ledger of another version. */
    static Optional<ProtocolV2> of(PeerLedger ledger, Peer.Setup setup, V2Reserve reserve, PeerObserver observer) {
        return MoneyNode.of(ledger).map(node -> new ProtocolV2(node, setup, reserve, observer));
    }

    /** The ledger of a peer with all that only v2 has; empty if the peer runs another. */
    public static Optional<MoneyNode> money(Peer peer) {
        return peer.money().flatMap(MoneyNode::of);
    }

    /** The journal entry that sets a trust limit. */
    static byte[] trustEntry(PeerId peer, long micros, long nowMillis) {
        return PeerJournal.Part.MONEY.entry(MoneyNode.believed(peer, micros, nowMillis));
    }

    @Override
    public NativeLibrary natives(NativeLibrary withTheLedgers) {
        return reserve.guarded(withTheLedgers);
    }

    @Override
    public void onCommand(PeerCommand command, PeerTurn turn) {
        if (command instanceof PeerCommand.NeighbourJoined joined) {
            silent.put(joined.peer(), turn.nowMillis());
        } else if (command instanceof PeerCommand.NeighbourLeft left) {
            silent.remove(left.peer());
            mute.remove(left.peer());
        } else if (command instanceof PeerCommand.ReleaseDisputed) {
            node.releaseDisputed();
        }
    }

    @Override
    public void onNegotiated(PeerId neighbour, Negotiation negotiation, PeerTurn turn) {
        if (negotiation.uses(neighbour, Feature.LAZY_ANNOUNCEMENTS)) {
            node.announceLazilyTo(neighbour);
        }
    }

    @Override
    public boolean onFrame(PeerId from, Frame frame, PeerTurn turn) {
        if (frame.kind() == Frame.Kind.MONEY && (silent.remove(from) != null || mute.remove(from))) {
            observer.knowsVersion1Alone(from, false);
        }
        return false;
    }

    @Override
    public void onTimer(long timer, PeerTurn turn) {
        if (timer == LedgerHost.TICK_TIMER) {
            silent.entrySet().removeIf(neighbour -> {
                boolean isOver = turn.nowMillis() - neighbour.getValue() >= SILENCE_MILLIS;
                if (isOver) {
                    mute.add(neighbour.getKey());
                    observer.knowsVersion1Alone(neighbour.getKey(), true);
                }
                return isOver;
            });
        }
        checkups.due(turn.nowMillis(), node).forEach(turn::command);
    }
}
