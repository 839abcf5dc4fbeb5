package io.omerta.node.container;

import io.omerta.node.file.TemporaryFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A temporary file that keeps content off the heap. It is unlinked at once, so a killed process leaves nothing. */
final class Spool implements Closeable {
    static final long BYTES_MAX = 64L << 30;
    private static final long RESERVE_BYTES = 128L << 20;

    private final byte[] buffer = new byte[64 << 10];
    private final FileChannel channel;
    private final long bytesMax;
    private long size;
    private long limitBytes = BYTES_MAX;
    private String limit = "the limit of " + (BYTES_MAX >> 30) + " GiB";

    record Span(long offset, long bytes) {
        static final Span EMPTY = new Span(0, 0);
    }

    Spool() throws IOException {
        Path file = Files.createTempFile("omerta-layers-", "");
        bytesMax = Math.min(BYTES_MAX, Math.max(0, file.toFile().getUsableSpace() - RESERVE_BYTES));
        channel = FileChannel.open(
                file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** @param name ends the sentence "it unpacks to more than" */
    void limit(long bytes, String name) {
        if (bytes < limitBytes) {
            limitBytes = bytes;
            limit = name;
        }
    }

    void requireRoom(long bytes) throws IOException {
        if (bytes > limitBytes - size) {
            throw new IOException("it unpacks to more than " + limit);
        }
        if (bytes > bytesMax - size) {
            throw new IOException("it unpacks to more than the " + (bytesMax >> 20) + " MiB that are free in "
                    + TemporaryFiles.folder() + "; " + TemporaryFiles.REMEDY);
        }
    }

    Span append(InputStream in) throws IOException {
        long offset = size;
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            requireRoom(count);
            ByteBuffer piece = ByteBuffer.wrap(buffer, 0, count);
            while (piece.hasRemaining()) {
                size += channel.write(piece, size);
            }
        }
        return new Span(offset, size - offset);
    }

    void copy(Span span, OutputStream out) throws IOException {
        for (long done = 0; done < span.bytes(); ) {
            int count = channel.read(
                    ByteBuffer.wrap(buffer, 0, (int) Math.min(buffer.length, span.bytes() - done)),
                    span.offset() + done);
            out.write(buffer, 0, count);
            done += count;
        }
    }

    /** Closing the channel closes the spool. */
    FileChannel channel() {
        return channel;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
