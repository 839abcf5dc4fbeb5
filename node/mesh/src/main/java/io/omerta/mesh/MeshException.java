package io.omerta.mesh;

import java.io.IOException;
import org.apiguardian.api.API;

/** A peer could not be reached, or refused a call. */
@API(status = API.Status.STABLE)
public final class MeshException extends IOException {
    private static final long serialVersionUID = 1;

    /** Why, and with that whether a retry can run the handler twice. */
    @API(status = API.Status.STABLE)
    public enum Reason {
        /** There is no route to the peer, or the send queue is full. The handler did not run. */
        NOT_SENT("no route, or the send queue is full; wait with awaitPeer() or send more slowly"),
        /** The peer's queue for the channel is full. The handler did not run. */
        BUSY("its queue is full; retry later"),
        /** The peer has no handler of this kind on the channel. */
        NO_HANDLER("no handler; request() needs onRequest() and send() needs onMessage() with the same name"),
        /** The handler threw, or returned null or too many bytes. */
        HANDLER_FAILED("the handler failed; see that peer's log"),
        /** The handler may have run, or may still run. */
        TIMEOUT("timed out; check that the peer is running and reachable over UDP"),
        /** The local mesh was closed. The handler may have run. */
        CLOSED("this mesh is closed");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    private final Reason reason;

    MeshException(Reason reason, String subject) {
        super(subject + ": " + reason.text);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
