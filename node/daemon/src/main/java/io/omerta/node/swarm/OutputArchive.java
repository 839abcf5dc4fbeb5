package io.omerta.node.swarm;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Unpacks an archive whose content a provider decides. It creates only plain files and folders, so no link can lead out. */
public final class OutputArchive {
    private static final int ENTRIES_MAX = 100_000;

    /** The library holds the headers of an entry in memory. */
    private static final int HEADER_BYTES_MAX = 64 << 10;

    private OutputArchive() {}

    /** A stream that ends after a number of bytes, which can be set anew. */
    private static final class Limited extends FilterInputStream {
        long left = HEADER_BYTES_MAX;

        Limited(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] to, int from, int length) throws IOException {
            if (left <= 0) {
                throw new IOException("a header of the archive is too long");
            }
            int read = super.read(to, from, length);
            left -= read;
            return read;
        }
    }

    /**
     * Unpacks into a new folder.
     *
     * @throws IOException if the archive is damaged, too large or leaves the folder
     */
    public static void unpack(Path archive, Path folder, long bytesMax) throws IOException {
        Path root = Files.createDirectory(folder).toRealPath();
        try (Limited in = new Limited(new BufferedInputStream(Files.newInputStream(archive), 1 << 16));
                TarArchiveInputStream tar = new TarArchiveInputStream(in, "UTF-8")) {
            long left = bytesMax;
            int entries = 0;
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (++entries > ENTRIES_MAX) {
                    throw new IOException("there are more than " + ENTRIES_MAX + " files; let the task pack them");
                }
                in.left = Long.MAX_VALUE;
                left -= extract(tar, entry, root, left);
                in.left = HEADER_BYTES_MAX;
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("a name or header of the archive is not valid here", e);
        }
    }

    /** Returns the bytes that it has written. */
    private static long extract(InputStream tar, TarArchiveEntry entry, Path root, long bytesMax) throws IOException {
        Path file = inside(root, entry.getName());
        if (entry.isDirectory()) {
            Files.createDirectories(file);
            return 0;
        }
        if (file.equals(root)
                || entry.isSymbolicLink()
                || entry.isSparse()
                || entry.isFIFO()
                || entry.isBlockDevice()
                || entry.isCharacterDevice()) {
            throw new IOException(entry.getName() + " is not a plain file");
        }
        Path original = entry.isLink() ? inside(root, entry.getLinkName()) : null;
        long bytes = original == null ? entry.getSize() : Files.size(original);
        if (bytes > bytesMax) {
            throw new IOException("the unpacked files exceed --output-max or the free disk space");
        }
        Files.createDirectories(file.getParent());
        if (original == null) {
            Files.copy(tar, file, StandardCopyOption.REPLACE_EXISTING);
        } else {
            Files.copy(original, file, StandardCopyOption.REPLACE_EXISTING);
        }
        file.toFile().setExecutable((entry.getMode() & 0100) != 0);
        Files.setLastModifiedTime(file, entry.getLastModifiedTime());
        return bytes;
    }

    private static Path inside(Path root, String name) throws IOException {
        Path path = root.resolve(name).normalize();
        if (!path.startsWith(root)) {
            throw new IOException(name + " leaves the task's folder");
        }
        return path;
    }
}
