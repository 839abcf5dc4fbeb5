package io.omerta.node.service;

/** The network of a node in this process. */
public final class Uplink {
    private Uplink() {}

    /** Closes its sockets for good. The node and its VMs run on. */
    public static void cut(RunningNode node) {
        node.mesh().close();
    }
}
