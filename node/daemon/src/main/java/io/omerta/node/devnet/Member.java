package io.omerta.node.devnet;

import io.omerta.node.peer.LivePeer;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.PeerId;

/**
 * A node of a devnet.
 *
 * @param name for people
 */
public record Member(String name, PeerId id, LivePeer peer) {
    /** The state of a machine, or an empty text if there was none. */
    String state(SessionKey session) {
        return peer.book()
                .machine(session)
                .map(machine -> machine.state().name())
                .orElse("");
    }

    /** Whether no session goes on at this node. */
    public boolean isAtRest() {
        return peer.book().machines().values().stream().allMatch(Member::isAtRest);
    }

    private static boolean isAtRest(Configuration machine) {
        return machine.state().terminal() || machine.state().initial();
    }
}
