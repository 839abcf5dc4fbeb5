package io.omerta.reports.data;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Writes a compressed table whose rows are made, and compressed, by several threads. Each block ends on a byte and refers to no
 * other, so that together they are one stream of gzip (RFC 1952); its bytes do not depend on the number of threads.
 */
public final class CsvInBlocks {
    /** Enough that the compressor's fresh start does not count. */
    private static final int SOURCES_OF_A_BLOCK = 8;

    /** Of compression. The usual level makes series a seventh smaller, and takes twice as long. */
    private static final int LEVEL = 3;

    private static final byte[] HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, (byte) 0xff};
    private static final byte[] EMPTY_LAST_BLOCK = {3, 0};

    private final OutputStream file;
    private int checksum;
    private long length;

    /** Checksum and length are those of its text. */
    private record Block(ByteArrayOutputStream compressed, int checksum, long length) {}

    private CsvInBlocks(OutputStream file) {
        this.file = file;
    }

    /**
     * Makes a file, or replaces it.
     *
     * @param sources of rows, in order
     * @param rows adds those of one source; called by several threads
     */
    public static <S> void write(
            Path path, List<String> columns, List<S> sources, BiConsumer<S, CsvRows> rows, int threads)
            throws IOException {
        ExecutorService workers = Executors.newFixedThreadPool(threads);
        try (OutputStream file = Files.newOutputStream(path)) {
            CsvInBlocks table = new CsvInBlocks(file);
            file.write(HEADER);
            table.append(block(columns, names -> names.row(columns)));
            Deque<CompletableFuture<Block>> begun = new ArrayDeque<>();
            for (int first = 0; first < sources.size(); first += SOURCES_OF_A_BLOCK) {
                List<S> some = sources.subList(first, Math.min(sources.size(), first + SOURCES_OF_A_BLOCK));
                begun.add(CompletableFuture.supplyAsync(
                        () -> block(columns, to -> some.forEach(source -> rows.accept(source, to))), workers));
                if (begun.size() > threads) {
                    table.append(awaited(begun.remove()));
                }
            }
            while (!begun.isEmpty()) {
                table.append(awaited(begun.remove()));
            }
            table.end();
        } finally {
            workers.shutdownNow();
        }
    }

    private static Block block(List<String> columns, Consumer<CsvRows> content) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        Deflater deflater = new Deflater(LEVEL, true);
        try {
            // Not closed: that would mark the block as the last.
            CheckedOutputStream text =
                    new CheckedOutputStream(new DeflaterOutputStream(compressed, deflater, 1 << 14, true), new CRC32());
            CsvRows rows = new CsvRows(columns.size(), text);
            content.accept(rows);
            rows.flush();
            text.flush();
            return new Block(compressed, (int) text.getChecksum().getValue(), deflater.getBytesRead());
        } catch (IOException impossible) {
            throw new UncheckedIOException("memory can always be written to", impossible);
        } finally {
            deflater.end();
        }
    }

    /** Fails as the block has failed. */
    private static Block awaited(CompletableFuture<Block> block) {
        try {
            return block.join();
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof Error own) {
                throw own;
            }
            throw failed.getCause() instanceof RuntimeException own ? own : failed;
        }
    }

    private void append(Block block) throws IOException {
        checksum = Crc32s.joined(checksum, block.checksum(), block.length());
        length += block.length();
        block.compressed().writeTo(file);
    }

    private void end() throws IOException {
        file.write(EMPTY_LAST_BLOCK);
        file.write(ByteBuffer.allocate(2 * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(checksum)
                .putInt((int) length)
                .array());
    }
}
