package io.omerta.node.api;

import org.jspecify.annotations.Nullable;

/** JSON does not fit its record. The message names the field and what is allowed. */
public final class InvalidRequestException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    public InvalidRequestException(String message) {
        super(message);
    }

    public InvalidRequestException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
