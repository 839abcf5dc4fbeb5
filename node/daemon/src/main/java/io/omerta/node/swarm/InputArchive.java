package io.omerta.node.swarm;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Packs files for a VM as a stream. They lie under {@code files/}; a last entry, {@code complete}, shows that all have arrived. */
public final class InputArchive {
    private final TarArchiveOutputStream tar;
    private final List<PathMatcher> excluded = new ArrayList<>();
    private final Set<Path> skipped = new HashSet<>();
    private final Map<Path, Path> sources = new TreeMap<>();
    private final List<Path> links = new ArrayList<>();

    private InputArchive(TarArchiveOutputStream tar) {
        this.tar = tar;
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
    }

    /**
     * Writes an archive.
     *
     * @param base an input inside this folder keeps its relative path; any other keeps its last name
     * @param excludes globs for a name, or for a whole path in the task folder
     * @param skipped existing folders that are left out where an input contains them
     * @return the plain files that it holds
     * @throws IllegalArgumentException if an input or a glob cannot be used, with the reason
     */
    public static List<Path> write(
            Path archive, Path base, List<String> inputs, List<String> excludes, List<Path> skipped)
            throws IOException {
        return write(archive, base, inputs, excludes, skipped, List.of());
    }

    /** The same, and leaves out further entries of input folders. A link among them does not stand for its target. */
    public static List<Path> write(
            Path archive,
            Path base,
            List<String> inputs,
            List<String> excludes,
            List<Path> skipped,
            Collection<Path> entries)
            throws IOException {
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(
                new BufferedOutputStream(Files.newOutputStream(archive), 1 << 16), "UTF-8")) {
            InputArchive packing = new InputArchive(tar);
            excludes.forEach(glob -> packing.excluded.add(matcher(glob)));
            packing.skipped.add(archive.toRealPath());
            packing.skipped.addAll(entries);
            for (Path each : skipped) {
                packing.skipped.add(each.toRealPath());
            }
            packing.addEmpty(new TarArchiveEntry("files/"));
            for (String input : inputs) {
                packing.addInput(base.toAbsolutePath().normalize(), input);
            }
            packing.addLinks();
            packing.addEmpty(new TarArchiveEntry("complete"));
            return packing.sources.values().stream()
                    .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .toList();
        }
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

    /**
     * The plain files of an archive whose originals have another content now. One that is gone or cannot be read does not count.
     *
     * @param base and the inputs are those with which it was written
     */
    static List<String> changed(Path archive, Path base, List<String> inputs) throws IOException {
        Map<Path, Path> roots = new TreeMap<>();
        for (String input : inputs) {
            Path path = base.resolve(input).normalize();
            roots.put(Path.of("files").resolve(nameOf(base, path)), path);
        }
        List<String> changed = new ArrayList<>();
        try (TarArchiveInputStream tar = open(archive)) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                Path name = Path.of(entry.getName());
                Path root = name;
                while (root != null && !roots.containsKey(root)) {
                    root = root.getParent();
                }
                if (root != null && !entry.isDirectory() && !entry.isSymbolicLink()) {
                    Path original = roots.getOrDefault(root, base).resolve(root.relativize(name));
                    if (Files.isRegularFile(original) && Files.isReadable(original) && differs(tar, entry, original)) {
                        changed.add(Path.of("files").relativize(name).toString());
                    }
                }
            }
        }
        return changed;
    }

    private static boolean differs(TarArchiveInputStream tar, TarArchiveEntry entry, Path file) throws IOException {
        try (InputStream now = Files.newInputStream(file)) {
            return Files.size(file) != entry.getSize() || !startAlike(tar, now, entry.getSize());
        }
    }

    private static boolean startAlike(InputStream one, InputStream other, long bytes) throws IOException {
        for (long left = bytes; left > 0; left -= 1 << 16) {
            if (!Arrays.equals(one.readNBytes(1 << 16), other.readNBytes(1 << 16))) {
                return false;
            }
        }
        return true;
    }

    private static TarArchiveInputStream open(Path archive) throws IOException {
        return new TarArchiveInputStream(new BufferedInputStream(Files.newInputStream(archive)), "UTF-8");
    }

    /** Java replaces bytes that it cannot decode, so two such names could become one. */
    private static boolean isText(Path name) {
        try {
            return Path.of(name.toString()).equals(name);
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private static PathMatcher matcher(String glob) {
        try {
            return FileSystems.getDefault().getPathMatcher("glob:" + glob.replaceAll("^\\./|/$", ""));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "--exclude: \"" + glob + "\" is not a pattern like *.log or data/raw", e);
        }
    }

    private void addInput(Path base, String input) throws IOException {
        Path path = base.resolve(input).normalize();
        if (input.isEmpty() || !Files.exists(path)) {
            throw new IllegalArgumentException("--in: \"" + input + "\" does not exist; paths start at " + base);
        }
        add(path.toRealPath(), nameOf(base, path));
    }

    private static Path nameOf(Path base, Path input) {
        return input.startsWith(base)
                ? base.relativize(input)
                : Path.of(input.toFile().getName());
    }

    private void add(Path file, Path name) throws IOException {
        if (!isText(name)) {
            throw new IllegalArgumentException(
                    "--in: the name of " + file.toUri().getRawPath()
                            + " is not UTF-8; rename it, pack it with tar, or leave it out with --exclude");
        }
        Path before = sources.putIfAbsent(name, file);
        if (before != null) {
            if (!Files.isSameFile(before, file)) {
                throw new IllegalArgumentException(
                        "--in: " + before + " and " + file + " would both be " + name + "; rename one");
            }
        } else if (Files.isSymbolicLink(file)) {
            links.add(name);
        } else if (Files.isDirectory(file)) {
            addEmpty(new TarArchiveEntry(Path.of("files").resolve(name) + "/"));
            for (Path each : JobFolder.content(file)) {
                Path last = file.relativize(each);
                Path inner = name.resolve(last);
                if (!skipped.contains(each)
                        && excluded.stream().noneMatch(glob -> glob.matches(last) || glob.matches(inner))) {
                    add(each, inner);
                }
            }
        } else if (Files.isRegularFile(file)) {
            TarArchiveEntry entry = new TarArchiveEntry("files/" + name);
            entry.setSize(Files.size(file));
            entry.setMode(Files.isExecutable(file) ? 0755 : 0644);
            entry.setModTime(Files.getLastModifiedTime(file));
            tar.putArchiveEntry(entry);
            Files.copy(file, tar);
            tar.closeArchiveEntry();
        } else {
            throw new IllegalArgumentException(
                    "--in: " + file + " is a socket, pipe or device; leave it out with --exclude");
        }
    }

    /** A link must lead to the same file on the VM as it does here. */
    private void addLinks() throws IOException {
        for (Path name : links) {
            Path file = sources.getOrDefault(name, name);
            Path target = Files.readSymbolicLink(file);
            Path packed = sources.get(name.resolveSibling(target).normalize());
            if (packed == null || !Files.exists(file) || !Files.isSameFile(packed, file)) {
                throw new IllegalArgumentException("--in: the link " + file + " leads out of the inputs, to " + target
                        + "; copy its target in, or leave it out with --exclude");
            }
            TarArchiveEntry entry = new TarArchiveEntry("files/" + name, TarConstants.LF_SYMLINK);
            entry.setLinkName(target.toString());
            addEmpty(entry);
        }
    }

    private void addEmpty(TarArchiveEntry entry) throws IOException {
        tar.putArchiveEntry(entry);
        tar.closeArchiveEntry();
    }
}
