package io.omerta.node.portmap;

import io.omerta.node.portmap.PortMapping.State;

/** A router has not mapped a port. The message continues the words "the router". */
final class MappingException extends Exception {
    private static final long serialVersionUID = 1;

    final State state;

    private MappingException(State state, String message) {
        super(message);
        this.state = state;
    }

    static MappingException noAnswer() {
        return new MappingException(State.NO_ANSWER, "does not answer PCP, NAT-PMP or UPnP");
    }

    static MappingException refused(String protocol, String reason) {
        return new MappingException(State.REFUSED, "did not open a port (" + protocol + ": " + reason + ")");
    }

    static MappingException noPublicAddress() {
        return new MappingException(
                State.DOUBLE_NAT, "reports no public address: it is offline, or behind another NAT (double NAT)");
    }
}
