package io.omerta.node.store;

import io.omerta.protocol.money.statement.HeapStatementStore;
import io.omerta.protocol.money.statement.StatementStorage;
import io.omerta.protocol.money.statement.StatementStore;
import io.omerta.protocol.wire.ByteString;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node's statements in a scratch file, with no heap for each. The journal has them too, but compaction moves its entries while
 * the node runs. The file is unlinked as soon as it is open, so no crash leaves it behind and no backup contains it; its space is freed
 * when it is closed. While it cannot be written, or would take the last room from the journal, statements stay on the heap. Not thread-safe.
 *
 * <p>A slot holds a checksum and a statement. A handle is its offset and the statement's length, or the complement of a heap handle.
 */
public final class FileStatementStore implements StatementStore, AutoCloseable {
    private static final int LENGTH_BITS = 16;
    private static final int LENGTH_MAX = (1 << LENGTH_BITS) - 1;
    private static final int SLOT_STEP_BYTES = 64;

    /** Opens the file. It is no channel, which an interrupt would close. */
    interface Opener {
        RandomAccessFile open(Path folder) throws IOException;
    }

    private final Path folder;
    private final Opener opener;
    private final StatementStore heap = new HeapStatementStore();

    /** Offsets of free slots, by their size. */
    private final Map<Integer, ArrayDeque<Long>> free = new TreeMap<>();

    private @Nullable RandomAccessFile file;
    private long endBytes;

    /** The file may grow to this length before the free space is checked again. */
    private long allowedBytes;

    FileStatementStore(Path folder, Opener opener) {
        this.folder = folder;
        this.opener = opener;
    }

    /** Storage on the disk of a folder. A file is created with a store's first statement. */
    public static StatementStorage in(Path folder) {
        return StatementStorage.in(() -> new FileStatementStore(folder, FileStatementStore::unlinkedFile));
    }

    private static RandomAccessFile unlinkedFile(Path folder) throws IOException {
        File name = Files.createTempFile(folder, "statements", ".tmp").toFile();
        try {
            return new RandomAccessFile(name, "rw");
        } finally {
            if (!name.delete()) {
                name.deleteOnExit();
            }
        }
    }

    @Override
    public long put(ByteString statement) {
        try {
            return statement.length() > LENGTH_MAX ? ~heap.put(statement) : write(statement.toByteArray());
        } catch (IOException fullOrReadOnly) {
            // The journal is on the same disk, and reports the cause if the node has to write.
            return ~heap.put(statement);
        }
    }

    private long write(byte[] statement) throws IOException {
        if (file == null) {
            file = opener.open(folder);
        }
        ArrayDeque<Long> slots = freeSlots(statement.length);
        long offset = slots.isEmpty() ? endBytes : slots.element();
        if (offset >= allowedBytes) {
            if (folder.toFile().getUsableSpace() < ShrinkingJournal.RESERVE_BYTES) {
                return ~heap.put(ByteString.ofOwned(statement));
            }
            allowedBytes = offset + ShrinkingJournal.CHECKED_BYTES;
        }
        file.seek(offset);
        file.write(ByteBuffer.allocate(Integer.BYTES + statement.length)
                .putInt(checksum(offset, statement))
                .put(statement)
                .array());
        if (slots.poll() == null) {
            endBytes += slotBytes(statement.length);
        }
        return offset << LENGTH_BITS | statement.length;
    }

    /** @throws JournalException if the disk does not return what was written */
    @Override
    public ByteString get(long handle) {
        if (handle < 0) {
            return heap.get(~handle);
        }
        long offset = handle >> LENGTH_BITS;
        byte[] slot = new byte[Integer.BYTES + length(handle)];
        try {
            RandomAccessFile open = Objects.requireNonNull(file);
            open.seek(offset);
            open.readFully(slot);
            byte[] statement = Arrays.copyOfRange(slot, Integer.BYTES, slot.length);
            if (ByteBuffer.wrap(slot).getInt() != checksum(offset, statement)) {
                throw new IOException("wrong checksum at byte " + offset);
            }
            return ByteString.ofOwned(statement);
        } catch (IOException e) {
            throw JournalException.statementsUnread(folder, e);
        }
    }

    @Override
    public void release(long handle) {
        if (handle < 0) {
            heap.release(~handle);
        } else {
            freeSlots(length(handle)).add(handle >> LENGTH_BITS);
        }
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            // Nothing in it is needed any more.
        }
    }

    private ArrayDeque<Long> freeSlots(int length) {
        return free.computeIfAbsent(slotBytes(length), first -> new ArrayDeque<>());
    }

    private static int length(long handle) {
        return (int) (handle & LENGTH_MAX);
    }

    private static int slotBytes(int length) {
        return (Integer.BYTES + length + SLOT_STEP_BYTES - 1) / SLOT_STEP_BYTES * SLOT_STEP_BYTES;
    }

    private static int checksum(long offset, byte[] statement) {
        return JournalFormat.checksum(Long.hashCode(offset), ByteBuffer.wrap(statement));
    }
}
