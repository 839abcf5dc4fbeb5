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
import java.util.ArrayList;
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
    private static final int COPIED_BYTES_MAX = 16 << 20;

    /** Records that are appended together go to the system in pieces of up to this length. */
    static final int GATHERED_BYTES_MAX = 64 << 10;

    private final ByteBuffer gathered = ByteBuffer.allocate(GATHERED_BYTES_MAX);
    private final Path file;
    private FileChannel channel;
    private FileLock lock;
    private int checksum;
    private boolean failed;
    private boolean doubtful;
    private @Nullable SyncedMark mark;

    private FileJournal(Path file, FileChannel channel, FileLock lock) {
        this.file = file;
        this.channel = channel;
        this.lock = lock;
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
        return entries(file, null);
    }

    /** The same as {@link #open(Path, Path)} would find it: without what a power failure has torn. */
    public static List<byte[]> read(Path file, Path mark) {
        return entries(file, mark);
    }

    private static List<byte[]> entries(Path file, @Nullable Path mark) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            ByteBuffer content = content(channel);
            EntryOffsets offsets = new EntryOffsets();
            JournalScan scan = JournalScan.of(content, offsets);
            if (scan.damage() != null && (mark == null || !scan.isTorn(content, SyncedMark.read(mark)))) {
                throw JournalException.damaged(file, scan.goodBytes(), scan.entries(), scan.damage());
            }
            return offsets.entriesOf(content);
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
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
        try {
            FileLock lock = channel.tryLock();
            if (lock != null) {
                return new FileJournal(file, channel, lock);
            }
        } catch (OverlappingFileLockException heldHere) {
            // The answer is the same whoever holds it.
        }
        channel.close();
        throw JournalException.inUse(file);
    }

    /** Finds the end of the journal; gives whether it is one of an earlier version. */
    private boolean begin(boolean recovering) throws IOException {
        ByteBuffer content = content(channel);
        JournalScan scan = JournalScan.of(content, entry -> {});
        long synced = mark == null ? 0 : mark.read();
        boolean isTorn = scan.isTorn(content, synced);
        doubtful = synced > scan.goodBytes() || (isTorn && synced == 0);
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

    /** The entries that a journal had at one moment. For any thread, whatever is appended or replaced meanwhile. */
    public interface Snapshot {
        /** @throws JournalException if the file was damaged since it was opened */
        void forEach(Consumer<byte[]> taker);

        /** The same as a list. Those of a long file stay on disk until they are read. */
        default List<byte[]> entries() {
            List<byte[]> entries = new ArrayList<>();
            forEach(entries::add);
            return entries;
        }
    }

    private record Content(Path file, ByteBuffer bytes) implements Snapshot {
        @Override
        public void forEach(Consumer<byte[]> taker) {
            JournalScan scan = JournalScan.of(bytes, taker);
            if (scan.damage() != null) {
                throw JournalException.damaged(file, scan.goodBytes(), scan.entries(), scan.damage());
            }
        }

        @Override
        public List<byte[]> entries() {
            EntryOffsets offsets = new EntryOffsets();
            forEach(offsets);
            return offsets.entriesOf(bytes);
        }
    }

    public Snapshot snapshot() {
        requireUsable();
        try {
            return new Content(file, content(channel));
        } catch (IOException e) {
            throw fail("read the journal", e);
        }
    }

    /** Writes a second file and renames it, so that there is a whole journal under the name at every moment. */
    @Override
    public void replace(List<byte[]> entries) {

        requireUsable();
        Path next = successor(file);
        try {
            Files.deleteIfExists(next);
            FileJournal successor = locked(next);
            boolean unused = successor.begin(false);
            successor.appendAll(entries);
            successor.sync();
            if (mark != null) { // or after a crash the shorter journal would seem to lack its end
                mark.write(Math.min(mark.read(), successor.bytes()));
            }
            DurableFile.rename(next, file);
            release();
            channel = successor.channel;
            lock = successor.lock;
            checksum = successor.checksum;
            markSynced();
        } catch (IOException e) {
            throw fail("replace the journal", e);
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

    /** Releases the file. What was not synced may be lost with the next crash. */
    @Override
    public void close() throws IOException {
        release();
        if (mark != null) {
            mark.close();
        }
    }

    private void release() throws IOException {
        lock.release();
        channel.close();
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
