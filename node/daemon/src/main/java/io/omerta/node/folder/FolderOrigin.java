package io.omerta.node.folder;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.ops.NodeRefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;

/**
 * Whether a folder is the one in which its node last ran, or a copy of it, such as a backup that was put back. A file says which
 * file system entry the machine key was then: a copy of the folder has another one, whatever tool has made it.
 *
 * <p>A disk that was put back as a whole cannot be told so; what the neighbours know still tells.
 */
public final class FolderOrigin {
    public static final String FILE = "origin";
    private static final String DOUBTFUL = "doubtful";
    private static final String RESTORING = "restoring";
    private static final String MAKING = "making";

    /** The mark's second line. */
    private static final String WITH_HISTORY = "\nhistory";

    /** From the creation of the mark to its content, at most. */
    private static final Duration WRITING = Duration.ofSeconds(10);

    private final Path mark;
    private final Path marked;

    /** @param marked a file that is written once */
    FolderOrigin(Path folder, Path marked) {
        this.mark = folder.resolve(FILE);
        this.marked = marked;
    }

    /** Folders of earlier versions have no mark, and are taken for originals. */
    public boolean isCopy() throws IOException {
        return Files.exists(mark)
                && (!FileEntry.of(marked).matches(read().replace(WITH_HISTORY, "")) || isOverwritten());
    }

    /** Copying a backup over the folder keeps all inodes. But the node only ever creates the mark anew, so its two times then differ. */
    private boolean isOverwritten() throws IOException {
        Instant born = read().contains(FileEntry.BORN) ? FileEntry.of(mark).born() : null;
        return born != null
                && Duration.between(born, Files.getLastModifiedTime(mark).toInstant())
                                .abs()
                                .compareTo(WRITING)
                        > 0;
    }

    /** This is the original from now on. */
    public void settle() {
        write(mark, () -> FileEntry.of(marked).text());
    }

    /** The same for a folder whose history is on the disk. A history that is lost with its own mark would otherwise look like a first start. */
    public void settleWithHistory() {
        write(mark, () -> FileEntry.of(marked).text() + WITH_HISTORY);
    }

    /** Whether a node has run on a history here, as far as the mark knows. */
    public boolean hadHistory() {
        return says(text -> text.endsWith(WITH_HISTORY));
    }

    public boolean exists() {
        return Files.exists(mark);
    }

    /** Creates the mark anew, so that a copy of the folder from before now is told from it. */
    public void renew() {
        write(mark, this::read);
    }

    /** The folder counts as a copy at the next start. */
    public void doubt() {
        write(mark, () -> DOUBTFUL);
    }

    /** Whether a restore, a repair or a start has decided so. */
    public boolean isDoubted() {
        return says(DOUBTFUL::equals);
    }

    /** The folder is no node, whatever is in it, until it is {@linkplain #doubt doubted}. */
    public void beginRestoring() {
        write(mark, () -> RESTORING);
    }

    /** Whether a restore into the folder has begun and not ended. */
    public boolean isRestoring() {
        return says(RESTORING::equals);
    }

    /** The folder is no node, whatever is in it, until it is {@linkplain #settle settled}. */
    void beginMaking() {
        write(mark, () -> MAKING);
    }

    /** Whether the making of a node in the folder has begun and not ended. */
    boolean isMaking() {
        return says(MAKING::equals);
    }

    private boolean says(Predicate<String> words) {
        try {
            return words.test(read());
        } catch (IOException none) {
            return false;
        }
    }

    private String read() throws IOException {
        return Files.readString(mark, StandardCharsets.ISO_8859_1).strip();
    }

    private interface Content {
        String get() throws IOException;
    }

    private static synchronized void write(Path mark, Content content) {
        try {
            DurableFile.write(mark, content.get() + "\n");
        } catch (IOException e) {
            throw new NodeRefusedException(mark + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }
}
