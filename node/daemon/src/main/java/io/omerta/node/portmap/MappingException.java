package io.omerta.node.portmap;

import io.omerta.node.portmap.PortMapping.State;
import java.net.InetAddress;

/** A router has not mapped a port. The message continues the words "the router". */
final class MappingException extends Exception {
    private static final long serialVersionUID = 1;

    private static final String SILENCE = "does not answer PCP, NAT-PMP or UPnP";

    final State state;

    private MappingException(State state, String message) {
        super(message);
        this.state = state;
    }

    static MappingException noAnswer() {
        return new MappingException(State.NO_ANSWER, SILENCE);
    }

    /** Routers that share the gateway's address answer from their own, but so could any computer on the network. */
    static MappingException answerFrom(InetAddress other) {
        return new MappingException(
                State.NO_ANSWER,
                "does not answer from its own address: a device at " + other.getHostAddress()
                        + " answered the UPnP search, but only the default gateway is asked for ports");
    }

    static MappingException refused(String protocol, String reason) {
        return new MappingException(State.REFUSED, "did not open a port (" + protocol + ": " + reason + ")");
    }

    static MappingException noPublicAddress() {
        return new MappingException(
                State.DOUBLE_NAT, "reports no public address: it is offline, or behind another NAT (double NAT)");
    }

    boolean saysMoreThan(MappingException other) {
        return state.compareTo(other.state) > 0 || SILENCE.equals(other.getMessage());
    }
}
