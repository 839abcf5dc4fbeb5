package io.omerta.sim.network.session;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.session.SessionHost;
import org.jspecify.annotations.Nullable;

/** A node that keeps to the protocol, watched: its steps, and the blocks that it signs. */
final class HonestNode implements Machine {
    private final int node;
    private final SessionWatch watch;
    private final Machine machine;
    private final SessionHost sessions;
    private final boolean readsOldBlocks;
    private @Nullable Chain seen;

    /** @param sessions of the machine */
    HonestNode(int node, Machine machine, SessionHost sessions, SessionWatch watch, boolean readsOldBlocks) {
        this.readsOldBlocks = readsOldBlocks;
        this.node = node;
        this.watch = watch;
        this.machine = machine;
        this.sessions = sessions;
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        // What is taken again after a restart was watched when it happened.
        boolean again = input instanceof Input.Start;
        watch.pause(again);
        machine.on(nowNanos, input, effects);
        watch.pause(false);
        showChain(again, effects);
    }

    @SuppressWarnings("ReferenceEquality") // a chain that has not grown is the same object
    private void showChain(boolean again, Effects effects) {
        Chain now = sessions.chain();
        if (now != seen) {
            watch.chainIs(node, now, again);
            // A node with a journal may restart, and its rebuilt chain is then compared with this one.
            if (!readsOldBlocks && !effects.keepsEntries()) {
                sessions.keepOnlyChainHead();
            }
            seen = sessions.chain();
        }
    }
}
