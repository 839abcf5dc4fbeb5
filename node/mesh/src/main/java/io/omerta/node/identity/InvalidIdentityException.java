package io.omerta.node.identity;

import org.jspecify.annotations.Nullable;

/** A key file or an invite cannot be used. The message is one line, for the operator, and holds no secret. */
public final class InvalidIdentityException extends RuntimeException {
    private static final long serialVersionUID = 1;

    InvalidIdentityException(String message) {
        this(message, null);
    }

    InvalidIdentityException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
