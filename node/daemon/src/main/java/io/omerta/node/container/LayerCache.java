package io.omerta.node.container;

import io.omerta.http.Response;
import io.omerta.http.Retries;
import io.omerta.node.file.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Downloaded layers and configurations by digest, and for each image a list of those that it uses. A file may be the start of an
 * interrupted download, so it is checked against its digest before every use. An instance serves one pull, and locks the folder.
 */
public final class LayerCache implements AutoCloseable {
    private static final String LIST = ".uses";
    private static final Duration UNUSED_KEPT = Duration.ofDays(7);
    private static final int PARTIAL_CONTENT = 206;
    private static final int PIECE_BYTES = 64 << 10;
    private static final long REPORT_NANOS = 5_000_000_000L;

    /** A node that cannot write its journal has to stop. */
    private static final long RESERVE_BYTES = 64 << 20;

    private final Path folder;
    private final Consumer<String> say;
    private final FileChannel lock;
    private final Set<String> used = new TreeSet<>();

    interface Source {
        /** Asks for the content from an offset on. The server may send all of it. */
        Response from(long offset) throws IOException;
    }

    public LayerCache(Path folder, Consumer<String> say) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.say = say;
        this.lock = FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            say.accept("waiting for another pull to end");
            lock.lock();
        }
    }

    /** Downloads what is missing of a blob, and opens it. */
    InputStream open(String digest, long bytesMax, Source source, Retries retries) throws IOException {
        String name = digest.replace(':', '-');
        Path file = folder.resolve(name);
        used.add(name);
        if (!isWhole(file, digest)) {
            Retries.Attempt<Boolean> download = () -> download(file, bytesMax, source, retries);
            if (retries.run(download) && !isWhole(file, digest)) {
                Files.delete(file); // what was there before may be the damaged part
                boolean unused = retries.run(download);
            }
            verify(file, digest);
        }
        return Files.newInputStream(file);
    }

    private static void verify(Path file, String digest) throws IOException {
        try (DigestStream in = new DigestStream(Files.newInputStream(file), digest, Long.MAX_VALUE)) {
            in.verify();
        }
    }

    private static boolean isWhole(Path file, String digest) {
        try {
            verify(file, digest);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether it has added to an earlier download. */
    private boolean download(Path file, long bytesMax, Source source, Retries retries) throws IOException {
        long before = file.toFile().length();
        if (before >= bytesMax) {
            return true;
        }
        try (Response response = source.from(before);
                OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            InputStream body = response.body();
            // Without support for Range, the start is read again.
            long position = response.status() == PARTIAL_CONTENT ? before : 0;
            long room = folder.toFile().getUsableSpace() - RESERVE_BYTES;
            long reportedNanos = System.nanoTime();
            byte[] piece = new byte[PIECE_BYTES];
            for (int count = body.read(piece); count >= 0; count = body.read(piece)) {
                int known = (int) Math.max(0, Math.min(count, before - position));
                position += count;
                if (position > bytesMax) {
                    throw new IOException("a file of the image is larger than its limit of " + bytesMax + " bytes");
                }
                if (position - before > room) {
                    throw new IOException(
                            "the disk of " + folder + " is full; \"omerta machine image remove\" frees space");
                }
                out.write(piece, known, count - known);
                if (position - before > PIECE_BYTES) {
                    retries.progressed();
                }
                if (System.nanoTime() - reportedNanos > REPORT_NANOS) {
                    reportedNanos = System.nanoTime();
                    say.accept("downloaded " + (position >> 20) + " MiB");
                }
            }
            return before > 0;
        }
    }

    /**
     * Records that an image uses just the blobs that were opened here. Deletes those that it used before, and week-old ones of failed
     * pulls, unless another image uses them.
     *
     * @return the bytes that were freed
     */
    public long assignTo(String image) throws IOException {
        Path list = folder.resolve(image.replace('/', '+') + LIST);
        List<String> before = Files.exists(list) ? Files.readAllLines(list) : List.of();
        if (used.isEmpty()) {
            Files.deleteIfExists(list);
        } else {
            DurableFile.write(list, List.copyOf(used));
        }
        return deleteUnused(before);
    }

    /** Deletes the blobs that were opened here, unless an image uses them. */
    public void discard() throws IOException {
        var unused = deleteUnused(used);
    }

    private long deleteUnused(Collection<String> given) throws IOException {
        Set<String> needed = new HashSet<>();
        try (DirectoryStream<Path> lists = Files.newDirectoryStream(folder, "*" + LIST)) {
            for (Path each : lists) {
                needed.addAll(Files.readAllLines(each));
            }
        }
        long freed = 0;
        try (DirectoryStream<Path> blobs = Files.newDirectoryStream(folder, "sha{256,512}-*[0-9a-f]")) {
            for (Path blob : blobs) {
                String name = blob.toFile().getName();
                boolean isOld = Files.getLastModifiedTime(blob)
                        .toInstant()
                        .isBefore(Instant.now().minus(UNUSED_KEPT));
                if (!needed.contains(name) && (isOld || given.contains(name))) {
                    freed += Files.size(blob);
                    Files.delete(blob);
                }
            }
        }
        return freed;
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
