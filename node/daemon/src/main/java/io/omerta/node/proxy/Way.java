package io.omerta.node.proxy;

import java.util.List;

/** What datagrams go through between nodes. Called from one thread at a time, with times that never go back. */
public interface Way {
    /**
     * A datagram on its way.
     *
     * @param from number of the node that has sent it
     * @param to number of the node that it is for
     * @param content not to be changed
     */
    record Datagram(int from, int to, byte[] content) {}

    /**
     * Takes a datagram from its sender.
     *
     * @param sinceNanos time since the proxy was opened
     */
    void take(Datagram datagram, long sinceNanos);

    /** What has arrived by now and was not given before. */
    List<Datagram> arrived(long sinceNanos);

    /** When this is to be asked again at the latest, or {@link Long#MAX_VALUE} if nothing is on its way. */
    long nextNanos();
}
