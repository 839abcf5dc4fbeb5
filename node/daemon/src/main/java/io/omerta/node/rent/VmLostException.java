package io.omerta.node.rent;

import io.omerta.node.api.KindOfError;

/**
 * A call has ended because its VM is over or does not answer. Whether the call has had its effect is not known. A VM that is only silent
 * stays rented until it is released, and may come back.
 */
public final class VmLostException extends RentException implements KindOfError {
    /** What the local API and the MCP tools call this error. */
    public static final String KIND = "vm_lost";

    private static final long serialVersionUID = 1;

    public VmLostException(String message) {
        super(message);
    }

    @Override
    public String kind() {
        return KIND;
    }
}
