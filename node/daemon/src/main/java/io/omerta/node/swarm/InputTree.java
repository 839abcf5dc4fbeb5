package io.omerta.node.swarm;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The files, folders and links that some inputs stand for. Methods throw {@link IllegalArgumentException} for one that cannot be sent. */
final class InputTree {
    private final Path base;
    private final List<PathMatcher> excluded;
    private final Set<Path> skipped;
    private final @Nullable PrivateFiles rule;
    private final Map<Path, Path> entries = new TreeMap<>();
    private final Map<Path, Path> kept = new TreeMap<>();

    /**
     * @param base and the excludes are as for {@link InputArchive#write}
     * @param skipped real paths that are left out where an input contains them
     * @param rule null only for files that have come from a VM
     */
    InputTree(Path base, List<String> excludes, Set<Path> skipped, @Nullable PrivateFiles rule) {
        this.rule = rule;
        this.base = base.toAbsolutePath().normalize();
        this.excluded = excludes.stream().map(InputTree::matcher).toList();
        this.skipped = skipped;
    }

    /** The originals by their names on a VM; a folder comes before its content. */
    Map<Path, Path> entries() {
        return entries;
    }

    /** The private files and folders that were left out, in the same form. */
    Map<Path, Path> kept() {
        kept.keySet().removeAll(entries.keySet());
        return kept;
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

    void add(String input) throws IOException {
        Path path = base.resolve(input).normalize();
        if (input.isEmpty() || !Files.exists(path)) {
            throw new IllegalArgumentException("--in: \"" + input + "\" does not exist; paths start at " + base);
        }
        add(path.toRealPath(), nameOf(input), true);
    }

    /** The name of an input on a VM; empty for the base itself. */
    Path nameOf(String input) {
        Path path = base.resolve(input).normalize();
        return path.startsWith(base)
                ? base.relativize(path)
                : Path.of(path.toFile().getName());
    }

    private void add(Path file, Path name, boolean isNamed) throws IOException {
        if (!isText(name)) {
            throw new IllegalArgumentException(
                    "--in: the name of " + file.toUri().getRawPath()
                            + " is not UTF-8; rename it, pack it with tar, or leave it out with --exclude");
        }
        Path before = entries.putIfAbsent(name, file);
        if (before != null) {
            if (!Files.isSameFile(before, file)) {
                throw new IllegalArgumentException(
                        "--in: " + before + " and " + file + " would both be " + name + "; rename one");
            }
        } else if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
            PrivateFiles.Content content = rule == null
                    ? new PrivateFiles.Content(JobFolder.content(file), List.of())
                    : rule.of(file, isNamed);
            for (Path each : content.sent()) {
                if (isWanted(each, name)) {
                    add(each, name.resolve(each.getFileName()), false);
                }
            }
            content.kept().stream()
                    .filter(each -> isWanted(each, name))
                    .forEach(each -> kept.put(name.resolve(each.getFileName()), each));
        } else if (!Files.isSymbolicLink(file) && !Files.isRegularFile(file)) {
            throw new IllegalArgumentException(
                    "--in: " + file + " is a socket, pipe or device; leave it out with --exclude");
        }
    }

    private boolean isWanted(Path entry, Path folderName) {
        Path last = entry.getFileName();
        return !skipped.contains(entry)
                && excluded.stream().noneMatch(glob -> glob.matches(last) || glob.matches(folderName.resolve(last)));
    }

    /** Where a link leads, which must be the same file on the VM as it is here. */
    Path target(Path name, Path link) throws IOException {
        Path target = Files.readSymbolicLink(link);
        Path packed = entries.get(name.resolveSibling(target).normalize());
        if (packed == null || !Files.exists(link) || !Files.isSameFile(packed, link)) {
            throw new IllegalArgumentException("--in: the link " + link + " leads out of the inputs, to " + target
                    + "; copy its target in, or leave it out with --exclude");
        }
        return target;
    }
}
