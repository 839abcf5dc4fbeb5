package io.omerta.node.service;

import io.omerta.node.host.GuardedClock;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.SessionBook;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.SignedHeader;
import io.omerta.protocol.peer.ChainRecovery;
import java.io.IOException;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Sees to it that an identity goes on where it has stopped, whatever has happened to its folder meanwhile. */
final class Beginning {
    /** Of the time that a start listens at least: how long it waits for answers, as a copy, and for anybody who knows it. */
    private static final int ANSWERS = 8;

    private static final int COPY = 30;
    private static final int STRANGERS = 300;

    private final FolderOrigin origin;
    private final boolean isCopy;
    private final long listeningMillis;
    private final EventLog log;

    /** @param listeningMillis 0 to ask nobody, unless the folder is a copy */
    Beginning(FolderOrigin origin, long listeningMillis, EventLog log) throws IOException {
        this.origin = origin;
        this.isCopy = origin.isCopy();
        this.listeningMillis = listeningMillis;
        this.log = log;
    }

    /**
     * Starts the peer, which listens first.
     *
     * @param clock is guarded when the peer begins to act
     * @param isClockConfirmed guards it if the neighbours agree
     * @param begun is called when it acts
     * @param refused is told if it must never act
     */
    LivePeer start(
            LivePeer.Self self,
            LivePeer.Ports ports,
            SessionBook book,
            GuardedClock clock,
            BooleanSupplier isClockConfirmed,
            Runnable begun,
            Consumer<NodeRefusedException> refused) {
        if (!isCopy && listeningMillis == 0) {
            clock.guard();
            LivePeer peer = LivePeer.start(self, ports, book);
            origin.settle();
            begun.run();
            return peer;
        }
        if (isCopy) {
            origin.doubt();
            log.warn("this folder was copied or restored: the node listens before it signs anything");
        }
        return LivePeer.start(
                self,
                ports,
                book,
                new LivePeer.Caution(
                        isCopy,
                        patience(),
                        isClockConfirmed,
                        done -> {
                            origin.settle();
                            if (done.state() == ChainRecovery.State.WITH_GAP) {
                                log.warn(
                                        "no neighbour has the last blocks of this node: its chain continues after a gap, which costs no money");
                            } else if (done.isCopy()) {
                                log.info(
                                        "the chain is whole",
                                        "blocks that neighbours gave back",
                                        "" + done.added().size());
                            }
                            begun.run();
                        },
                        done -> refused.accept(new NodeRefusedException(fork(done)))));
    }

    ChainRecovery.Patience patience() {
        long listening = listeningMillis == 0 ? ChainRecovery.Patience.USUAL.settlingMillis() : listeningMillis;
        return new ChainRecovery.Patience(listening, ANSWERS * listening, COPY * listening, STRANGERS * listening);
    }

    /** The next start takes the folder for a copy, and asks for what is missing. */
    NodeRefusedException doubt() {
        origin.doubt();
        return NodeRefusedException.passing(
                "others have seen blocks or payments of this node that it does not have: start it again, and it asks for them",
                null);
    }

    /** Another node goes on, so that the next start takes this folder for a copy. */
    NodeRefusedException giveWay(String why) {
        origin.doubt();
        return new NodeRefusedException(why);
    }

    private static String fork(ChainRecovery done) {
        Chain own = done.chain();
        SignedHeader other = done.contradiction();
        SignedHeader highest = done.highest() == null ? other : done.highest();
        if (own == null || other == null || highest == null) {
            throw new IllegalStateException("two chains differ only if there are two");
        }
        return "others know another history of this node, which goes to block "
                + Math.max(other.header().height(), highest.header().height()) + " of "
                + Instant.ofEpochMilli(highest.header().timeMillis()) + "; the one in this folder goes to block "
                + own.height() + " of " + Instant.ofEpochMilli(own.head().timeMillis())
                + " and differs from block " + other.header().height()
                + " on. Nothing was signed. Keep the copy that the others know, and remove this one; if that copy is lost,"
                + " \"omerta node restore\" recreates it from the keys in this folder";
    }
}
