package io.omerta.node.database;

import io.omerta.node.store.JournalException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The store does not hold what was written to it. Starting again helps, since a start repairs it. */
public final class DamagedHistoryException extends JournalException {
    private static final long serialVersionUID = 1;

    private final String what;

    public DamagedHistoryException(Path folder, String what, @Nullable Throwable cause) {
        super(
                folder + ": the history is damaged (" + what + "); the node's next start"
                        + " keeps the intact statements, and fetches the rest from its neighbours",
                -1,
                true,
                cause);
        this.what = what;
    }

    /** What is wrong, without the advice. */
    public String what() {
        return what;
    }
}
