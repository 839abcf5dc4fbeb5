package io.omerta.node.swarm;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Packs files for a VM as a stream. They lie under {@code files/}; a last entry, {@code complete}, shows that all have arrived. */
public final class InputArchive {
    /** GNU tar warns of a time of 0. */
    private static final FileTime EARLIEST = FileTime.fromMillis(1_000);

    private InputArchive() {}

    /** @param files the plain files that an archive holds */
    public record Packed(List<Path> files, LeftOut leftOut) {}

    /**
     * Writes an archive without {@link PrivateFiles}. The same files with the same times give the same bytes, so that a provider finds them in its cache.
     *
     * @param base an input inside this folder keeps its relative path; any other keeps its last name
     * @param excludes globs for a name, or for a whole path in the task folder
     * @param skipped existing folders that are left out where an input contains them
     * @throws IllegalArgumentException if an input or a glob cannot be used, with the reason
     */
    public static Packed write(Path archive, Path base, List<String> inputs, List<String> excludes, List<Path> skipped)
            throws IOException {
        try (TarArchiveOutputStream tar = create(archive)) {
            Set<Path> real = new HashSet<>(List.of(archive.toRealPath()));
            for (Path each : skipped) {
                real.add(each.toRealPath());
            }
            InputTree tree = new InputTree(base, excludes, real, new PrivateFiles());
            for (String input : inputs) {
                tree.add(input);
            }
            return new Packed(
                    write(tar, tree),
                    new LeftOut(
                            tree.kept().keySet().stream().map(Path::toString).toList()));
        }
    }

    /** Packs all of a folder that has come from a VM. */
    static void writeCheckpoint(Path archive, Path base, String folder) throws IOException {
        try (TarArchiveOutputStream tar = create(archive)) {
            InputTree tree = new InputTree(base, List.of(), Set.of(), null);
            tree.add(folder);
            List<Path> unused = write(tar, tree);
        }
    }

    private static TarArchiveOutputStream create(Path archive) throws IOException {
        TarArchiveOutputStream tar =
                new TarArchiveOutputStream(new BufferedOutputStream(Files.newOutputStream(archive), 1 << 16), "UTF-8");
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
        return tar;
    }

    private static List<Path> write(TarArchiveOutputStream tar, InputTree tree) throws IOException {
        List<Path> files = tree.entries().values().stream()
                .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                .toList();
        // Folders and links get the time of the newest file: their own changes with files that are left out.
        FileTime newest = EARLIEST;
        for (Path file : files) {
            newest = Collections.max(List.of(newest, Files.getLastModifiedTime(file)));
        }
        addEmpty(tar, new TarArchiveEntry("files/"), newest);
        List<TarArchiveEntry> links = new ArrayList<>();
        for (Map.Entry<Path, Path> each : tree.entries().entrySet()) {
            String name = Path.of("files").resolve(each.getKey()).toString();
            Path file = each.getValue();
            if (Files.isSymbolicLink(file)) {
                TarArchiveEntry link = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
                link.setLinkName(tree.target(each.getKey(), file).toString());
                links.add(link);
            } else if (Files.isDirectory(file)) {
                addEmpty(tar, new TarArchiveEntry(name + "/"), newest);
            } else {
                TarArchiveEntry entry = new TarArchiveEntry(name);
                entry.setSize(Files.size(file));
                entry.setMode(mode(file));
                entry.setModTime(Files.getLastModifiedTime(file));
                tar.putArchiveEntry(entry);
                Files.copy(file, tar);
                tar.closeArchiveEntry();
            }
        }
        for (TarArchiveEntry link : links) {
            addEmpty(tar, link, newest);
        }
        addEmpty(tar, new TarArchiveEntry("complete"), newest);
        return files;
    }

    static int mode(Path file) {
        return Files.isExecutable(file) ? 0755 : 0644;
    }

    private static void addEmpty(TarArchiveOutputStream tar, TarArchiveEntry entry, FileTime time) throws IOException {
        entry.setModTime(time);
        tar.putArchiveEntry(entry);
        tar.closeArchiveEntry();
    }

    /** Whether two archives have the same names and contents, whatever their times are. */
    static boolean haveSameFiles(Path first, Path second) throws IOException {
        try (TarArchiveInputStream one = open(first);
                TarArchiveInputStream other = open(second)) {
            for (TarArchiveEntry entry = one.getNextEntry(); entry != null; entry = one.getNextEntry()) {
                TarArchiveEntry twin = other.getNextEntry();
                if (twin == null || !twin.getName().equals(entry.getName()) || twin.getSize() != entry.getSize()) {
                    return false;
                }
                if (!startAlike(one, other, entry.getSize())) {
                    return false;
                }
            }
            return other.getNextEntry() == null;
        }
    }

    static boolean startAlike(InputStream one, InputStream other, long bytes) throws IOException {
        for (long left = bytes; left > 0; left -= 1 << 16) {
            if (!Arrays.equals(one.readNBytes(1 << 16), other.readNBytes(1 << 16))) {
                return false;
            }
        }
        return true;
    }

    static TarArchiveInputStream open(Path archive) throws IOException {
        return new TarArchiveInputStream(new BufferedInputStream(Files.newInputStream(archive)), "UTF-8");
    }
}
