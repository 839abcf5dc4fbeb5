package io.omerta.node.swarm;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.swarm.TaskScript.KeepingException;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Unpacks archives whose content a provider decides. It creates only plain files and folders, so no link can lead out. The folder
 * is a draft that the caller renames. A file that is cut short is deleted, and one that cannot be stored does not keep the others out.
 */
public final class OutputArchive {
    private static final int ENTRIES_MAX = 100_000;

    /** The library holds the headers of an entry in memory. */
    private static final int HEADER_BYTES_MAX = 64 << 10;

    private static final int RECORD_BYTES = 512;

    private final Path root;
    private final OutputNames names;
    private final long bytesMax;
    private final long roomBytes;
    private long storedBytes;
    private long readBytes;
    private int entries;
    private boolean isCut;
    private boolean hasEnd;
    private Optional<String> problem = Optional.empty();

    /** The rest of the stream is not read. */
    static class RefusedException extends IOException {
        private static final long serialVersionUID = 1;

        RefusedException(String message) {
            super(message);
        }
    }

    /** The next file would exceed the size limit. */
    static final class LimitException extends RefusedException {
        private static final long serialVersionUID = 1;

        LimitException(String name, long bytes) {
            super(name + " (" + bytes + " bytes) and any further files exceed the size limit");
        }
    }

    /**
     * @param folder is created
     * @param roomBytes what the disk can spare
     */
    OutputArchive(Path folder, long bytesMax, long roomBytes) throws KeepingException {
        try {
            this.root = Files.createDirectory(folder).toRealPath();
        } catch (IOException e) {
            throw new KeepingException(e);
        }
        this.names = new OutputNames(root);
        this.bytesMax = bytesMax;
        this.roomBytes = roomBytes;
    }

    /** A stream that ends after a number of bytes, which can be set anew. */
    private static final class Limited extends FilterInputStream {
        long left = HEADER_BYTES_MAX;
        boolean isAtEnd;

        Limited(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] to, int from, int length) throws IOException {
            if (left <= 0) {
                throw new RefusedException("a header of the archive is too long");
            }
            int read = super.read(to, from, length);
            left -= read;
            isAtEnd |= read < 0;
            return read;
        }
    }

    /**
     * Unpacks into a new folder.
     *
     * @throws IOException if the archive is damaged, too large or leaves the folder
     */
    public static void unpack(Path archive, Path folder, long bytesMax) throws IOException {
        OutputArchive unpacking = new OutputArchive(folder, bytesMax, Long.MAX_VALUE);
        try (InputStream in = Files.newInputStream(archive)) {
            unpacking.read(in);
        }
        if (unpacking.problem.isPresent()) {
            throw new IOException(unpacking.problem.get());
        }
    }

    /**
     * Unpacks archives that follow each other, up to the end of the stream.
     *
     * @throws KeepingException if this computer has no room for them
     */
    void read(InputStream stream) throws IOException {
        Limited in = new Limited(new BufferedInputStream(stream, 1 << 16));
        try {
            while (!in.isAtEnd) {
                readArchive(in);
            }
        } catch (RefusedException | KeepingException e) {
            throw e;
        } catch (IOException | IllegalArgumentException e) {
            // If the connection is the cause, the command that reads from it fails too.
            isCut = true;
            problem = Optional.of("the archive is cut short or damaged");
        }
    }

    private void readArchive(Limited in) throws IOException {
        TarArchiveInputStream tar = new TarArchiveInputStream(in, RECORD_BYTES, "ISO-8859-1");
        for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            if (++entries > ENTRIES_MAX || names.count() > ENTRIES_MAX) {
                throw new RefusedException("there are more than " + ENTRIES_MAX + " files; let the task pack them");
            }
            hasEnd = false;
            in.left = Long.MAX_VALUE;
            String shown = OutputNames.text(bytes(entry, entry.getName())).replaceFirst("^\\./", "");
            // Patterns that overlap send a file several times. It counts once, but the stream has to end.
            long size = Math.max(entry.getSize(), entry.getRealSize());
            if (size > bytesMax || (readBytes += size) / 16 > bytesMax) {
                throw new LimitException(shown, size);
            }
            try {
                extract(tar, entry, shown);
            } catch (FileSystemException e) {
                if (String.valueOf(e.getReason()).matches("No space.*|Dis[kc] quota.*|Input/output.*|Read-only.*")) {
                    throw new KeepingException(e);
                }
                problem = problem.or(() -> Optional.of(shown + ": " + FileTrouble.reason(e)));
            } catch (InvalidPathException e) {
                problem = problem.or(() -> Optional.of(shown + ": the name is not valid on this computer"));
            }
            tar.transferTo(OutputStream.nullOutputStream());
            in.left = HEADER_BYTES_MAX;
        }
        hasEnd |= !in.isAtEnd;
    }

    /** The library has already decoded a name from a PAX header. Only such headers have access times. */
    private static String bytes(TarArchiveEntry entry, String name) {
        return entry.getLastAccessTime() != null || name.chars().anyMatch(each -> each > 0xFF)
                ? OutputNames.bytes(name)
                : name;
    }

    private void extract(InputStream tar, TarArchiveEntry entry, String shown) throws IOException {
        Path file = names.resolve(bytes(entry, entry.getName()));
        if (entry.isDirectory()) {
            Files.createDirectories(file);
            return;
        }
        if (Files.isDirectory(file)
                || entry.isSymbolicLink()
                || entry.isSparse()
                || entry.isFIFO()
                || entry.isBlockDevice()
                || entry.isCharacterDevice()) {
            throw new FileSystemException(null, null, "it is not a plain file");
        }
        if (Files.exists(file)) {
            return;
        }
        Files.createDirectories(file.getParent());
        if (entry.isLink()) {
            Path original = names.resolve(bytes(entry, entry.getLinkName()));
            try (InputStream content = Files.newInputStream(original)) {
                write(content, file, Files.size(original), shown);
            }
        } else {
            write(tar, file, entry.getSize(), shown);
        }
        file.toFile().setExecutable((entry.getMode() & 0100) != 0);
        Files.setLastModifiedTime(file, entry.getLastModifiedTime());
    }

    private void write(InputStream content, Path file, long bytes, String shown) throws IOException {
        if (bytes > bytesMax - storedBytes) {
            throw new LimitException(shown, bytes);
        }
        storedBytes += bytes;
        if (storedBytes > roomBytes) {
            throw new KeepingException(new IOException(
                    "the disk of " + root.getParent() + " has no room for " + (storedBytes >> 20) + " MiB"));
        }
        TaskScript.write(content, bytes, file);
    }

    /** Why the first file that is missing could not be stored. */
    Optional<String> problem() {
        return problem;
    }

    Optional<String> renamed() {
        return names.renamed();
    }

    /** Whether the stream has ended inside a file. */
    boolean isCut() {
        return isCut;
    }

    /** Whether the last archive had its end mark. */
    boolean hasEnd() {
        return hasEnd;
    }
}
