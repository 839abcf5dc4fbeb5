package io.omerta.sim.kernel;

/**
 * A scenario has led to a time or an amount that cannot be counted. That is no defect of the model: the message names the limit
 * and what to change, and is all that the user is told. Its cause is a {@link java.time.DateTimeException} if the limit is
 * the kernel's last time.
 */
public final class BeyondLimit extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public BeyondLimit(String message) {
        super(message);
    }
}
