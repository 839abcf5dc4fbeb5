package io.omerta.sim.network.session.wire;

import org.apiguardian.api.API;

/** What somebody on the wire can do with messages that others have sent. */
@API(status = API.Status.STABLE)
public enum Tampering {
    /** An old message is sent again, as it was. */
    REPLAY("messages replayed"),
    /** An old message is sent to somebody else. */
    REDIRECT("messages replayed to other nodes"),
    /** An old message is sent again as if it were a new one: with another sequence number. */
    RENUMBER("messages replayed with a new number"),
    /** An old message is sent again as one of another session. */
    TRANSPLANT("messages replayed in another session"),
    /** One bit of a message is turned. */
    ALTER("messages with one bit flipped"),
    /** The end of a message is missing. */
    TRUNCATE("messages truncated"),
    /** Something follows after the end of a message. */
    EXTEND("messages with bytes appended"),
    /** Bytes that nobody has sent. */
    NOISE("noise");

    private final String label;

    Tampering(String label) {
        this.label = label;
    }

    /** Name for people, of what is sent. */
    public String label() {
        return label;
    }
}
