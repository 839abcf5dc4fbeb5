package io.omerta.node.ops;

import io.omerta.node.file.FileTrouble;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A node cannot be made, started or asked. The message is one line for its operator: what, where, and what to do. */
public final class NodeRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean passing;

    public NodeRefusedException(String message) {
        this(message, null);
    }

    /** It is {@linkplain #isPassing passing} if the cause is a full disk, whichever file has met it. */
    public NodeRefusedException(String message, @Nullable Throwable cause) {
        this(message, cause, cause instanceof IOException trouble && FileTrouble.isFullDisk(trouble));
    }

    private NodeRefusedException(String message, @Nullable Throwable cause, boolean passing) {
        super(message, cause);
        this.passing = passing;
    }

    /** For what may be over at the next try, without anybody's doing anything about the node. */
    public static NodeRefusedException passing(String message, @Nullable Throwable cause) {
        return new NodeRefusedException(message, cause, true);
    }

    /** Whether it is worth trying again: a full disk, a port in use, a clock that is late. */
    public boolean isPassing() {
        return passing;
    }

    public static NodeRefusedException of(String message, Throwable cause, boolean passing) {
        return passing ? passing(message, cause) : new NodeRefusedException(message, cause);
    }
}
