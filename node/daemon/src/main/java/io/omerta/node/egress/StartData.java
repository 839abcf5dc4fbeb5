package io.omerta.node.egress;

import org.jspecify.annotations.Nullable;

/**
 * What a machine finds at {@code http://10.0.2.2/}: the files of cloud-init's data source NoCloud. Its consumer answers there,
 * so they are never on the provider's disk.
 *
 * @param id of the machine
 * @param sshKey the Base64 part of the Ed25519 key that may log in as root
 * @param userData whatever its consumer wants it to know
 */
public record StartData(String id, String hostName, String sshKey, String userData) {
    static final int PORT = 80;

    /** The content at a path, or null. */
    @Nullable
    String file(String path) {
        return switch (path) {
            case "/meta-data" -> "instance-id: omerta-" + id + "\nlocal-hostname: " + hostName
                    + "\npublic-keys:\n  - ssh-ed25519 " + sshKey + "\n";
                // Nobody checks host keys, and the other kinds take long to make.
            case "/vendor-data" -> "#cloud-config\ndisable_root: false\nssh_genkeytypes: [ed25519, ecdsa]\n";
            case "/user-data" -> userData;
            case "/network-config" -> ""; // DHCP does it
            default -> null;
        };
    }

    @Override
    public String toString() {
        return "start data of " + id; // it may hold secrets
    }
}
