package io.omerta.node.rent;

/** Something about a machine cannot be done; the message is one line for whoever asked. */
public sealed class RentException extends RuntimeException permits VmLostException {
    private static final long serialVersionUID = 1;

    private final boolean lacksMoney;

    public RentException(String message) {
        this(message, false);
    }

    public RentException(String message, boolean lacksMoney) {
        super(message);
        this.lacksMoney = lacksMoney;
    }

    public RentException(String message, Throwable cause) {
        super(message, cause);
        this.lacksMoney = cause instanceof RentException first && first.lacksMoney;
    }

    /** Whether the account cannot pay for the rental now. Known only inside the node. */
    public boolean lacksMoney() {
        return lacksMoney;
    }
}
