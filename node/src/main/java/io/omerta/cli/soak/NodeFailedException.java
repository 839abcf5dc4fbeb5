package io.omerta.cli.soak;

import io.omerta.node.devnet.Devnet;
import io.omerta.node.ops.NodeRefusedException;
import java.util.Objects;

/** A node has ended without being asked to, or does not start. */
final class NodeFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int node;
    private final boolean isPassing;

    /** @param isPassing whether the computer is to blame, as for a full disk */
    NodeFailedException(int node, String how, boolean isPassing) {
        super(how);
        this.node = node;
        this.isPassing = isPassing;
    }

    NodeFailedException(int node, String how, RuntimeException cause) {
        this(
                node,
                how + ": " + cause.getMessage() + (cause.getCause() == null ? "" : " (" + cause.getCause() + ")"),
                cause instanceof NodeRefusedException refused && refused.isPassing());
        initCause(cause);
    }

    void addTo(Findings findings) {
        String how = Objects.requireNonNull(getMessage());
        if (isPassing) {
            findings.doubt(Devnet.name(node) + " " + how);
        } else {
            findings.violated(Devnet.name(node), how);
        }
    }
}
