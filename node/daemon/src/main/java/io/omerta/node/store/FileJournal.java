package io.omerta.node.store;

import io.omerta.node.file.DurableFile;
import io.omerta.protocol.chain.Journal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A journal in one file, see {@link JournalFormat}. What {@link #sync} has returned for is on the disk. An append that was
 * torn by a crash is dropped when the file is opened: nothing that followed from it has left the node.
 *
 * <p>After a failed write or sync, every further call fails: the system may have forgotten what it did not write, and only
 * reading the file again tells what is there. Not for use by several threads; a second process is kept out by a lock.
 */
public final class FileJournal implements Journal, Closeable {
    /** A longer file is not read into the heap, which may be smaller than it. */
    public static final int COPIED_BYTES_MAX = 16 << 20;

    /** Records that are appended together go to the system in pieces of up to this length. */
    static final int GATHERED_BYTES_MAX = 64 << 10;

    private final ByteBuffer gathered = ByteBuffer.allocate(GATHERED_BYTES_MAX);
    private final Path file;
    private FileChannel channel;
    private int checksum;
    private boolean failed;
    private boolean doubtful;
    private @Nullable SyncedMark mark;

    private FileJournal(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /**
     * Opens a journal, or begins one if there is no such file.
     *
     * @throws JournalException if it is damaged, of something else, in use, or cannot be read
     */
    public static FileJournal open(Path file) {
        return open(file, null, false);
    }

    /**
     * The same for a journal that grows for months. Beside it stands how far it was synced, so that a power failure is told from
     * damage.
     *
     * @param mark the file for that
     */
    public static FileJournal open(Path file, Path mark) {
        return open(file, mark, false);
    }

    /**
     * Opens a journal and drops all from the first damaged entry on; the damaged file is kept beside it, its name extended
     * by {@code .damaged}.
     *
     * @throws JournalException if it is not a journal, in use, or cannot be read
     */
    public static FileJournal recover(Path file) {
        return open(file, null, true);
    }

    /**
     * What a journal holds, without opening it: another process may be writing it.
     *
     * @throws JournalException if it is damaged, of something else, or cannot be read
     */
    public static List<byte[]> read(Path file) {
        return found(file, null).entries();
    }

    /** The same as {@link #open(Path, Path)} would find it: without what a power failure has torn. */
    public static List<byte[]> read(Path file, Path mark) {
        return found(file, mark).entries();
    }

    /** What {@link #open(Path, Path)} would find, with the answer of {@link #isDoubtful}. */
    public record Found(List<byte[]> entries, boolean isDoubtful) {}

    /** Changes nothing, and takes a missing file for an empty one, as opening does. Another process may be writing it. */
    public static Found inspect(Path file, Path mark) {
        try {
            return Files.exists(file) ? found(file, mark) : new Found(List.of(), SyncedMark.read(mark) > 0);
        } catch (IOException e) {
            throw JournalException.unopened(file, e);
        }
    }

    private static Found found(Path file, @Nullable Path mark) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            // A writer raises the mark after an append, and lowers it before a compaction.
            long before = mark == null ? 0 : SyncedMark.read(mark);
            ByteBuffer content = content(channel);
            long synced = mark == null ? 0 : Math.min(before, SyncedMark.read(mark));
            EntryOffsets offsets = new EntryOffsets();
            JournalScan scan = JournalScan.of(content, offsets);
            if (scan.damage() != null && (mark == null || !scan.isTorn(content, synced))) {
                throw JournalException.damaged(file, scan.goodBytes(), scan.entries(), scan.damage());
            }
            return new Found(offsets.entriesOf(content), scan.isDoubtful(content, synced));
        } catch (NoSuchFileException e) {
            throw JournalException.foreign(file, "there is no such file");
        } catch (IOException e) {
            throw JournalException.unopened(file, e);
        }
    }

    private static FileJournal open(Path file, @Nullable Path mark, boolean recovering) {
        try {
            FileJournal journal = locked(file);
            try {
                Files.deleteIfExists(successor(file));
                journal.mark = mark == null ? null : new SyncedMark(mark);
                if (journal.begin(recovering)) {
                    journal.replace(journal.readAll());
                }
                return journal;
            } catch (IOException | JournalException e) {
                journal.close();
                throw e;
            }
        } catch (IOException e) {
            throw JournalException.unopened(file, e);
        }
    }

    /** Whether somebody has it open to write, in whichever process. */
    public static boolean isInUse(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            return lock == null;
        } catch (OverlappingFileLockException heldHere) {
            return true;
        } catch (IOException e) {
            throw JournalException.unopened(file, e);
        }
    }

    private static FileJournal locked(Path file) throws IOException {
        Object before = fileKey(file);
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
        try {
            // A running node that compacts its journal releases the lock on the old file.
            if (channel.tryLock() != null && (before == null || before.equals(fileKey(file)))) {
                return new FileJournal(file, channel);
            }
        } catch (OverlappingFileLockException heldHere) {
            // The answer is the same whoever holds it.
        }
        channel.close();
        throw JournalException.inUse(file);
    }

    private static @Nullable Object fileKey(Path file) throws IOException {
        return Files.exists(file)
                ? Files.readAttributes(file, BasicFileAttributes.class).fileKey()
                : null;
    }

    /** Finds the end of the journal; gives whether it is one of an earlier version. */
    private boolean begin(boolean recovering) throws IOException {
        ByteBuffer content = content(channel);
        JournalScan scan = JournalScan.of(content, entry -> {});
        long synced = mark == null ? 0 : mark.read();
        boolean isTorn = scan.isTorn(content, synced);
        doubtful = scan.isDoubtful(content, synced);
        if (scan.damage() != null && !isTorn) {
            if (!recovering) {
                throw JournalException.damaged(file, scan.goodBytes(), scan.entries(), scan.damage());
            }
            if (scan.goodBytes() < JournalFormat.MARK_BYTES) {
                throw JournalException.foreign(file, scan.damage());
            }
        }
        if (recovering && scan.goodBytes() < content.limit()) {
            Files.copy(file, file.resolveSibling(file.getFileName() + ".damaged"), StandardCopyOption.REPLACE_EXISTING);
        }
        checksum = scan.checksum();
        channel.truncate(scan.goodBytes());
        channel.position(scan.goodBytes());
        if (scan.goodBytes() == 0) {
            write(JournalFormat.mark());
        }
        channel.force(true);
        DurableFile.syncFolderOf(file);
        markSynced();
        return scan.isEarlierVersion();
    }

    private void markSynced() throws IOException {
        if (mark != null) {
            mark.write(channel.position());
        }
    }

    /** Whether something may be missing that was on the disk when the node acted on it. */
    public boolean isDoubtful() {
        return doubtful;
    }

    private static ByteBuffer content(FileChannel channel) throws IOException {
        long bytes = channel.size();
        if (bytes > Integer.MAX_VALUE) {
            throw new IOException("it has " + bytes + " bytes, at most " + Integer.MAX_VALUE + " can be read");
        }
        if (bytes > COPIED_BYTES_MAX) {
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, bytes);
        }
        ByteBuffer content = ByteBuffer.allocate((int) bytes);
        while (content.hasRemaining() && channel.read(content, content.position()) >= 0) {
            // until all of it is read
        }
        return content.flip();
    }

    @Override
    public void append(byte[] entry) {
        appendAll(List.of(entry));
    }

    @Override
    public void appendAll(List<byte[]> entries) {
        requireUsable();
        try {
            for (byte[] entry : entries) {
                ByteBuffer record = JournalFormat.record(checksum, entry);
                checksum = JournalFormat.last(record);
                if (record.remaining() > gathered.remaining()) {
                    writeGathered();
                }
                if (record.remaining() > gathered.remaining()) {
                    write(record);
                } else {
                    gathered.put(record);
                }
            }
            writeGathered();
        } catch (IOException e) {
            throw fail("append to the journal", e);
        }
    }

    /** Stands for all that the journal holds: its length and last checksum. */
    public long end() {
        return end(bytes(), checksum);
    }

    /** Whether a journal with that {@link #end} had entries. */
    public static boolean hadEntries(long end) {
        return end >>> Integer.SIZE > JournalFormat.MARK_BYTES;
    }

    private static long end(long bytes, int checksum) {
        return bytes << Integer.SIZE | Integer.toUnsignedLong(checksum);
    }

    /**
     * Finishes an append that a crash may have cut off. A journal that has gone on since, or was replaced, stays as it is.
     *
     * @param before the {@link #end} at which the append began
     */
    public void appendMissing(long before, List<byte[]> entries) {
        long end = end();
        long place = before;
        int arrived = 0;
        for (; arrived < entries.size() && place != end; arrived++) {
            ByteBuffer record = JournalFormat.record((int) place, entries.get(arrived));
            place = end((place >>> Integer.SIZE) + record.remaining(), JournalFormat.last(record));
        }
        appendAll(entries.subList(arrived, entries.size()));
    }

    @Override
    public void sync() {
        requireUsable();
        try {
            channel.force(false);
            markSynced();
        } catch (IOException e) {
            throw fail("flush the journal to disk", e);
        }
    }

    /** @throws JournalException if the file was damaged since it was opened */
    @Override
    public List<byte[]> readAll() {
        return snapshot().entries();
    }

    /** The bytes that a journal had at one moment. For any thread, whatever is appended or replaced meanwhile. */
    record Snapshot(Path file, ByteBuffer bytes) {
        /** Those of a long file stay on disk until they are read. */
        List<byte[]> entries() {
            EntryOffsets offsets = new EntryOffsets();
            JournalScan scan = JournalScan.of(bytes, offsets);
            if (scan.damage() != null) {
                throw JournalException.damaged(file, scan.goodBytes(), scan.entries(), scan.damage());
            }
            return offsets.entriesOf(bytes);
        }
    }

    Snapshot snapshot() {
        requireUsable();
        try {
            return new Snapshot(file, content(channel));
        } catch (IOException e) {
            throw fail("read the journal", e);
        }
    }

    /** Writes a second file and renames it, so that there is a whole journal under the name at every moment. */
    @Override
    public void replace(List<byte[]> entries) {
        FileJournal draft = newDraft();
        try {
            draft.appendAll(entries);
            replaceWith(draft, 0, step -> {});
        } finally {
            draft.discard();
        }
    }

    /** An empty journal beside this one, to be {@linkplain #discard discarded} in the end. Its failures do not affect this one. */
    FileJournal newDraft() {
        requireUsable();
        Path next = successor(file);
        try {
            Files.deleteIfExists(next);
            FileJournal draft = locked(next);
            draft.checksum = JournalFormat.seed(JournalFormat.mark());
            draft.gathered.put(JournalFormat.mark());
            return draft;
        } catch (IOException e) {
            throw JournalException.unopened(next, e);
        }
    }

    /** Continues in a draft's file. After a failure before the rename, this journal is unchanged and usable. */
    void replaceWith(FileJournal draft, long compactedBytes, Consumer<CompactionStep> progress) {
        requireUsable();
        draft.sync();
        progress.accept(CompactionStep.COMPLETED);
        try {
            if (mark != null) {
                mark.lowerTo(draft.bytes());
            }
            progress.accept(CompactionStep.MARKED);
            DurableFile.rename(draft.file, file);
        } catch (IOException e) {
            boolean isUnchanged = e instanceof NoSuchFileException || Files.exists(draft.file);
            throw (isUnchanged ? draft : this).fail("replace the journal", e);
        }
        // The draft takes the old file, and closes it.
        FileChannel old = channel;
        channel = draft.channel;
        checksum = draft.checksum;
        draft.channel = old;
        progress.accept(CompactionStep.RENAMED);
        try {
            markSynced();
            if (mark != null) {
                mark.writeCompacted(compactedBytes);
            }
        } catch (IOException e) {
            throw fail("record the length of the journal", e);
        }
        progress.accept(CompactionStep.DONE);
    }

    /** Closes a draft, and removes it unless it has become the journal. */
    void discard() {
        try {
            channel.close();
            Files.deleteIfExists(file);
        } catch (IOException e) {
            // The next draft or start removes it.
        }
    }

    /** The length after the last compaction; 0 if it is unknown, or was that of another file. */
    long compactedBytes() {
        try {
            long recorded = mark == null ? 0 : mark.readCompacted();
            return recorded < 0 || recorded > bytes() ? 0 : recorded;
        } catch (IOException e) {
            throw JournalException.unopened(file, e);
        }
    }

    /** Length of the file: when it is many times what a compacted journal needs, it is time to {@link #replace} it. */
    public long bytes() {
        requireUsable();
        try {
            return channel.size();
        } catch (IOException e) {
            throw fail("ask for the length of the journal", e);
        }
    }

    public boolean isEmpty() {
        return bytes() <= JournalFormat.MARK_BYTES;
    }

    /** Releases the file. What was not synced may be lost with the next crash. */
    @Override
    public void close() throws IOException {
        channel.close();
        if (mark != null) {
            mark.close();
        }
    }

    private void writeGathered() throws IOException {
        write(gathered.flip());
        gathered.clear();
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    private void requireUsable() {
        if (failed) {
            throw JournalException.failed(
                    file, "use the journal", new IOException("an earlier write did not reach the disk"));
        }
    }

    private JournalException fail(String doing, IOException cause) {
        failed = true;
        return JournalException.failed(file, doing, cause);
    }

    private static Path successor(Path file) {
        return file.resolveSibling(file.getFileName() + ".next");
    }
}
