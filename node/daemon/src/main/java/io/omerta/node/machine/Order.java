package io.omerta.node.machine;

import io.omerta.node.guest.Addresses;
import io.omerta.protocol.wire.PeerId;

/**
 * What a consumer wants of a machine, and has been promised.
 *
 * @param sshKey the Base64 part of an Ed25519 key that may log in
 * @param number of the machine in the private network that it has a place in, or {@link #ALONE}
 */
public record Order(PeerId consumer, MachineSize size, Image image, String sshKey, int number) {
    /** The machine has no neighbours. */
    public static final int ALONE = -1;

    private static final String KEY = "[A-Za-z0-9+/]{68}";

    public Order {
        if (!sshKey.matches(KEY)) {
            throw new IllegalArgumentException("an SSH key for a VM is the Base64 part of an Ed25519 key");
        }
        if (number < ALONE || number >= Addresses.MACHINES_MAX) {
            throw new IllegalArgumentException(
                    "a private network has at most " + Addresses.MACHINES_MAX + " VMs, from number 0 on");
        }
    }

    int address() {
        return Addresses.MACHINE + Math.max(0, number);
    }
}
