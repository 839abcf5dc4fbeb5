package io.omerta.node.peer;

import io.omerta.protocol.peer.ChainRecovery;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Lets a command wait for the check of chain and clock that a node makes when it first meets a neighbour after a start. */
public final class StartCheck {
    private static final long POLL_MILLIS = 50;

    /** For a neighbour that has just connected to be noticed, or to tell its time. */
    private static final long BRIEF_MILLIS = 3_000;

    private StartCheck() {}

    /**
     * Waits some seconds at most, and not at all for the long check of a restored or copied folder.
     *
     * @return why the peer still signs nothing; empty if it may sign
     */
    public static Optional<ChainRecovery.State> await(LivePeer peer) {
        long asking = ChainRecovery.Patience.USUAL.answersMillis() + BRIEF_MILLIS;
        long otherwise = BRIEF_MILLIS;
        Optional<ChainRecovery.State> state = peer.listening();
        while (state.isPresent() && !peer.listensAsCopy() && asking > 0 && otherwise > 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
            if (state.get() == ChainRecovery.State.ASKING || state.get().isFinal()) {
                asking -= POLL_MILLIS;
            } else {
                otherwise -= POLL_MILLIS;
            }
            state = peer.listening();
        }
        return state;
    }
}
