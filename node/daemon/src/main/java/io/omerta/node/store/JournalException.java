package io.omerta.node.store;

import io.omerta.node.file.FileTrouble;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A journal cannot be used. The message is one line, for the operator: which file, what, where, and what to do. */
public class JournalException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final long offset;
    private final boolean passing;

    protected JournalException(String message, long offset, boolean passing, @Nullable Throwable cause) {
        super(message, cause);
        this.offset = offset;
        this.passing = passing;
    }

    static JournalException damaged(Path file, long offset, int goodEntries, String what) {
        return new JournalException(
                file + ": damaged at byte " + offset + ": " + what + "; the " + goodEntries
                        + " entries before are intact. \"omerta node repair\" keeps them, and lets the node ask its neighbours for"
                        + " what it has lost",
                offset,
                false,
                null);
    }

    static JournalException foreign(Path file, String what) {
        return new JournalException(file + ": " + what + "; check the path", 0, false, null);
    }

    static JournalException inUse(Path file) {
        return new JournalException(
                file + ": in use by another node that runs in this folder; \"omerta node stop\" ends it",
                0,
                true,
                null);
    }

    static JournalException unopened(Path file, IOException cause) {
        // Opening a journal also touches its draft and its mark.
        String culprit =
                cause instanceof FileSystemException of && of.getFile() != null ? of.getFile() : file.toString();
        return new JournalException(
                culprit + ": cannot be opened: " + FileTrouble.reason(cause), 0, FileTrouble.isPassing(cause), cause);
    }

    static JournalException failed(Path file, String doing, Throwable cause) {
        return new JournalException(
                file + ": cannot " + doing + ": " + cause.getMessage()
                        + "; nothing more is written until the journal is opened again",
                -1,
                true,
                cause);
    }

    static JournalException full(long bytes) {
        return new JournalException(
                "the journal has reached its limit at " + (bytes >> 20)
                        + " MiB; start the node again, which compacts it",
                -1,
                true,
                null);
    }

    static JournalException noRoom(long freeBytes, long neededBytes) {
        return new JournalException(
                "the disk has " + (freeBytes >> 20) + " MiB free, and a compaction needs " + ((neededBytes >> 20) + 1)
                        + " MiB; free some space",
                -1,
                true,
                null);
    }

    /** For the store, which is one log with the journal. */
    public static JournalException ofHistory(String message, boolean passing, @Nullable Throwable cause) {
        return new JournalException(message, -1, passing, cause);
    }

    /** Whether it is worth trying again: the disk is full, say, or another process has the file. */
    public boolean isPassing() {
        return passing;
    }

    /** Where the damage begins, in bytes from the beginning of the file; -1 if there is none to point at. */
    public long offset() {
        return offset;
    }
}
