package io.omerta.node.rent.shell;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.OptionalInt;

/**
 * A piece of the standard output and of the standard error of a background command or a task.
 *
 * @param exitCode empty while it runs, and for a task that has brought no result
 */
public record Streams(boolean isRunning, OptionalInt exitCode, GuestFiles.Piece out, GuestFiles.Piece err) {
    /** The most that the local API sends of each. */
    public static final int BYTES_MAX = 1 << 20;

    /** Whether more is there to be read now. */
    public boolean hasMore() {
        return out.hasMore() || err.hasMore();
    }

    /** Whether it runs, and its exit code. */
    public ObjectNode state() {
        ObjectNode state = JsonNodeFactory.instance.objectNode().put("running", isRunning);
        exitCode.ifPresent(code -> state.put("exit_code", code));
        return state;
    }

    /** As the local API shows it. */
    public ObjectNode toJson() {
        return state().put("out", out.bytes())
                .put("err", err.bytes())
                .put("next_offset", out.end())
                .put("next_error_offset", err.end())
                .put("more", hasMore());
    }
}
