package io.omerta.cli.machine;

import io.omerta.node.rent.socket.PortPipe;
import java.io.IOException;

/** The {@code ProxyCommand} for hosts named {@code ID.omerta}. It starts for every connection, so it loads few classes. */
final class SshProxy {
    static final String DOMAIN = ".omerta";

    private SshProxy() {}

    /** Takes the node's socket, the host name and the port. */
    public static void main(String[] arguments) {
        String id = arguments[1].replace(DOMAIN, "");
        try {
            if (id.matches("[0-9a-f]+")) {
                PortPipe.main(new String[] {arguments[0], id, arguments[2]});
                return;
            }
            System.err.println("error: \"" + id + "\" is not a VM's id; \"omerta machine list\" shows the ids");
        } catch (IOException e) {
            System.err.println("error: no node answers at " + arguments[0] + "; run \"omerta node start\"");
        }
        System.exit(1);
    }
}
