package io.omerta.node.api;

import java.io.IOException;
import java.util.List;

/** A node runs, but has neither carried out a request nor found fault with it. The message says why, and is for people. */
public final class NoAnswerException extends IOException implements KindOfError {
    private static final long serialVersionUID = 1;

    /** The {@code kind} of an error line whose request was not begun: the node is starting, stopping or busy. */
    public static final String UNAVAILABLE = "unavailable";

    /** The {@code kind} of an error line whose request may still take effect. */
    public static final String OVERDUE = "overdue";

    public static final List<String> KINDS = List.of(UNAVAILABLE, OVERDUE);

    private final String kind;

    /** For a request that was not begun. */
    public NoAnswerException(String message) {
        this(UNAVAILABLE, message);
    }

    public NoAnswerException(String kind, String message) {
        super(message);
        this.kind = kind;
    }

    @Override
    public String kind() {
        return kind;
    }

    public boolean mayTakeEffect() {
        return kind.equals(OVERDUE);
    }
}
