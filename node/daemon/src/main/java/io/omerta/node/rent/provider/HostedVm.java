package io.omerta.node.rent.provider;

import io.omerta.node.machine.MachineSize;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;

/**
 * A VM that a provider hosts or has reserved.
 *
 * @param session its first one, whose id it keeps
 * @param seconds since it was reserved
 */
public record HostedVm(
        Hash session,
        PeerId consumer,
        MachineSize size,
        long microsPerHour,
        boolean exists,
        boolean runs,
        long seconds) {
    public String id() {
        return session.toHex().substring(0, 12);
    }

    public String state() {
        return runs ? "running" : exists ? "coming or going" : "reserved";
    }
}
