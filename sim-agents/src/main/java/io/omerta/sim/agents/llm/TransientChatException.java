package io.omerta.sim.agents.llm;

/** A model's server has not answered, and may do so if asked again. */
public final class TransientChatException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final long retryAfterMillis;
    private final boolean isLate;

    /**
     * @param message what happened, in words that follow "the server"
     * @param retryAfterMillis how long the server asks to wait, or 0
     */
    public TransientChatException(String message, long retryAfterMillis) {
        this(message, retryAfterMillis, false);
    }

    /** @param isLate whether the request's timeout ran out */
    public TransientChatException(String message, long retryAfterMillis, boolean isLate) {
        super(message);
        this.retryAfterMillis = retryAfterMillis;
        this.isLate = isLate;
    }

    boolean isLate() {
        return isLate;
    }

    public long retryAfterMillis() {
        return retryAfterMillis;
    }
}
