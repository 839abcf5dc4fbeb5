package io.omerta.node.peer;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.peer.Traffic;

/** The frames that a live peer has sent and received since its start. Thread-safe. */
public final class LinkTraffic {
    private final Traffic sent = new Traffic();
    private final Traffic received = new Traffic();

    LinkTraffic() {}

    synchronized void countSent(byte[] frame) {
        sent.count(new Parcel.Bytes(frame));
    }

    synchronized void countReceived(byte[] frame) {
        received.count(new Parcel.Bytes(frame));
    }

    public synchronized Traffic sent() {
        return sent.copy();
    }

    public synchronized Traffic received() {
        return received.copy();
    }
}
