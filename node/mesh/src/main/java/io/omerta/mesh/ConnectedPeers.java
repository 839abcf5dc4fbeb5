package io.omerta.mesh;

import io.omerta.node.link.LinkListener;
import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Tracks which peers are connected, and logs what prevents a connection. */
final class ConnectedPeers implements LinkListener {
    private static final System.Logger LOG = System.getLogger(Mesh.class.getName());

    private final Set<PeerId> connected = new LinkedHashSet<>();
    private boolean closed;

    synchronized List<PeerId> snapshot() {
        return closed ? List.of() : List.copyOf(connected);
    }

    synchronized void await(PeerId peer, Duration timeout) throws MeshException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (closed || !connected.contains(peer)) {
            long leftNanos = deadline - System.nanoTime();
            if (closed || leftNanos <= 0) {
                throw new MeshException(
                        closed ? MeshException.Reason.CLOSED : MeshException.Reason.TIMEOUT,
                        "waiting for peer " + peer.toHex());
            }
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
        }
    }

    synchronized boolean isClosed() {
        return closed;
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }

    @Override
    public synchronized void joined(PeerId peer) {
        connected.add(peer);
        notifyAll();
    }

    @Override
    public synchronized void left(PeerId peer) {
        connected.remove(peer);
    }

    @Override
    public void received(PeerId from, byte[] message) {
        // Channels use only the transport's requests.
    }

    @Override
    public void clocksDiffer(PeerId peer) {
        LOG.log(System.Logger.Level.WARNING, "the clock of peer {0} differs by hours; set both clocks", peer.toHex());
    }

    @Override
    public void hostUnknown(String host) {
        LOG.log(System.Logger.Level.WARNING, "cannot resolve {0}; retrying", host);
    }

    @Override
    public void anotherSelf(PeerId by, long beganMillis, InetSocketAddress where) {
        LOG.log(System.Logger.Level.WARNING, "a peer at {0} uses the same key; give each peer its own", where);
    }

    void tcpUnavailable(int port, String why) {
        LOG.log(
                System.Logger.Level.WARNING,
                "cannot listen on TCP port {0}: {1}; only UDP is accepted",
                Integer.toString(port),
                why);
    }
}
