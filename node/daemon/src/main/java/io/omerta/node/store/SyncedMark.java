package io.omerta.node.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * How much of a journal has certainly reached the disk, in a small file beside it. It is written after each sync and not synced
 * itself: a power failure may leave an earlier length there, but never a later one.
 *
 * <p>A second number follows, which older releases ignore: the journal's length after its last compaction.
 */
public final class SyncedMark implements Closeable {
    private final FileChannel channel;

    public SyncedMark(Path file) throws IOException {
        this.channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
    }

    /** 0 if nothing is known. */
    long read() throws IOException {
        return read(channel, 0);
    }

    /** The same without making or changing the file. */
    public static long read(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return read(channel, 0);
        } catch (NoSuchFileException none) {
            return 0;
        }
    }

    private static long read(FileChannel channel, int offset) throws IOException {
        ByteBuffer length = ByteBuffer.allocate(Long.BYTES);
        return channel.read(length, offset) == Long.BYTES ? length.flip().getLong() : 0;
    }

    public void write(long journalBytes) throws IOException {
        channel.write(ByteBuffer.allocate(Long.BYTES).putLong(journalBytes).flip(), 0);
    }

    /** Durably, before a shorter journal replaces this one: after a crash that would otherwise seem to have lost its end. */
    void lowerTo(long journalBytes) throws IOException {
        write(Math.min(read(), journalBytes));
        channel.force(false);
    }

    /** 0 if nothing is known. */
    long readCompacted() throws IOException {
        return read(channel, Long.BYTES);
    }

    void writeCompacted(long journalBytes) throws IOException {
        channel.write(ByteBuffer.allocate(Long.BYTES).putLong(journalBytes).flip(), Long.BYTES);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
