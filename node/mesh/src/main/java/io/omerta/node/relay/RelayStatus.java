package io.omerta.node.relay;

import io.omerta.protocol.wire.PeerId;
import java.util.List;

/**
 * What a node carries for others at one moment.
 *
 * @param bytes carried since the node began
 * @param dropped datagrams that were not carried because of a limit
 */
public record RelayStatus(RelayLimits limits, List<Client> clients, int routes, long bytes, long dropped) {
    /**
     * A peer with a reservation.
     *
     * @param bytesLeft what may still be carried for it
     * @param nanosLeft until the reservation ends
     */
    public record Client(PeerId peer, int routes, long bytesLeft, long nanosLeft) {}

    public RelayStatus {
        clients = List.copyOf(clients);
    }
}
