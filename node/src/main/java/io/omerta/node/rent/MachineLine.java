package io.omerta.node.rent;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The connection to one machine, which is made when it is needed, and again when it has ended. For use by several threads. */
final class MachineLine {
    private final Path socket;
    private final String id;
    private volatile @Nullable MachineShell shell;

    /** @param socket of the node */
    MachineLine(Path socket, String id) {
        this.socket = socket;
        this.id = id;
    }

    synchronized MachineShell shell() throws IOException {
        MachineShell open = shell;
        if (open == null || !open.isOpen()) {
            open = MachineShell.open(socket, id);
            shell = open;
        }
        return open;
    }

    /** Does not wait for a login, which takes long where the machine is silent. */
    void hangUp() {
        MachineShell open = shell;
        if (open != null) {
            open.close();
        }
    }
}
