package io.omerta.node.swarm;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/** Compares a job's stored inputs with what packing them again would give. */
final class InputChanges {
    private static final Path FILES = Path.of("files");

    private InputChanges() {}

    /**
     * The names of the files and links that have changed, followed by those that were added, those that were removed, and the inputs
     * that the node cannot read; all but the first kind with a note in brackets.
     */
    static List<String> of(JobOrder order, JobFolder files) throws IOException {
        Path base = Path.of(order.submission().inputBase());
        InputTree tree = emptyTree(order, files);
        List<Path> unread = new ArrayList<>();
        List<String> unchecked = new ArrayList<>();
        for (String input : order.submission().inputPaths()) {
            if (!adds(tree, base, input)) {
                unread.add(tree.nameOf(input));
                unchecked.add(input + " (not compared, since the node cannot read all of it)");
            }
        }
        Map<Path, Path> now = new TreeMap<>(tree.entries());
        now.values().removeIf(file -> Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS));
        Map<Path, Path> kept = tree.kept();
        List<String> changes = new ArrayList<>();
        List<String> removed = new ArrayList<>();
        try (TarArchiveInputStream tar = InputArchive.open(files.inputs())) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.isDirectory() || !Path.of(entry.getName()).startsWith(FILES)) {
                    continue;
                }
                Path name = FILES.relativize(Path.of(entry.getName()));
                Path file = now.containsKey(name) ? now.remove(name) : amongPrivate(kept, name);
                if (file == null) {
                    if (unread.stream().noneMatch(root -> FILES.resolve(name).startsWith(FILES.resolve(root)))) {
                        removed.add(name + " (removed)");
                    }
                } else if (differs(tar, entry, file)) {
                    changes.add(name.toString());
                }
            }
        }
        now.keySet().forEach(name -> changes.add(name + " (added)"));
        changes.addAll(removed);
        changes.addAll(unchecked);
        return changes;
    }

    /** The original of a stored file that is private by now, or that an earlier release has sent; null if there is none. */
    private static @Nullable Path amongPrivate(Map<Path, Path> kept, Path name) {
        for (Path above = name; above != null; above = above.getParent()) {
            Path original = kept.get(above);
            if (original != null) {
                Path file = original.resolve(above.relativize(name));
                return Files.exists(file, LinkOption.NOFOLLOW_LINKS) ? file : null;
            }
        }
        return null;
    }

    /** Leaves out what the job's filter does, the node's folder, and the job's own results. */
    private static InputTree emptyTree(JobOrder order, JobFolder files) throws IOException {
        Submission from = order.submission();
        Path base = Path.of(from.inputBase());
        List<String> globs = new ArrayList<>(List.of("job-" + order.id()));
        globs.addAll(order.filter().exclude());
        Set<Path> skipped = new HashSet<>();
        skipped.add(files.results().resolve("../../..").toRealPath());
        for (String folder : from.resultFolders()) {
            if (Files.exists(Path.of(folder))) {
                skipped.add(Path.of(folder).toRealPath());
            }
        }
        return new InputTree(base, globs, skipped, new PrivateFiles());
    }

    /** An input counts as removed only if its folder can be seen: a service may be kept out of its owner's home folder. */
    private static boolean adds(InputTree tree, Path base, String input) {
        Path path = base.resolve(input).normalize();
        if (Files.notExists(path)) {
            return Files.isDirectory(path.startsWith(base) ? base : path.resolveSibling(""));
        }
        try {
            tree.add(input);
            return true;
        } catch (IOException | IllegalArgumentException unreadable) {
            return false;
        }
    }

    private static boolean differs(TarArchiveInputStream tar, TarArchiveEntry entry, Path file) {
        try {
            if (entry.isSymbolicLink() || Files.isSymbolicLink(file)) {
                return !Files.readSymbolicLink(file).toString().equals(entry.getLinkName());
            }
            try (InputStream now = Files.newInputStream(file)) {
                return Files.size(file) != entry.getSize()
                        || InputArchive.mode(file) != entry.getMode()
                        || !InputArchive.startAlike(tar, now, entry.getSize());
            }
        } catch (IOException noLinkOrUnreadable) {
            return true; // it could be read when it was packed
        }
    }
}
