package io.omerta.node.swarm;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Finds what people rarely mean to send in an input folder: {@code .git}, {@code .env} files, and whatever Git ignores. */
public final class IgnoredInputs {
    /** Names that count in any folder, with or without Git. */
    public static final List<String> GLOBS = List.of(".git", ".env", ".env.*");

    private static final PathMatcher NAMES =
            FileSystems.getDefault().getPathMatcher("glob:{" + String.join(",", GLOBS) + "}");

    private final Set<Path> inputs = new HashSet<>();
    private final Set<Path> byGit = new HashSet<>();

    public IgnoredInputs(Path base, List<String> names, Consumer<String> warn) throws IOException {
        for (String name : names) {
            Path input = base.toAbsolutePath().resolve(name).normalize();
            if (Files.exists(input)
                    && inputs.add(input.toRealPath())
                    && Files.isDirectory(input)
                    && !askGit(input.toRealPath())
                    && Files.exists(input.resolve(".gitignore"))) {
                warn.accept(
                        "the .gitignore in " + input + " is not read: that needs git and a repository; use --exclude");
            }
        }
    }

    /** Returns whether Git has answered. */
    private boolean askGit(Path folder) {
        try {
            Process git = new ProcessBuilder(
                            "git",
                            "-c",
                            "core.fsmonitor=",
                            "ls-files",
                            "-z",
                            "--others",
                            "--ignored",
                            "--exclude-standard",
                            "--directory")
                    .directory(folder.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            for (String name :
                    new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split("\0", -1)) {
                Path path = folder.resolve(name).normalize();
                if (!path.equals(folder) && Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                    byGit.add(path);
                }
            }
            return git.onExit().join().exitValue() == 0;
        } catch (IOException noGit) {
            return false;
        }
    }

    /** The files and folders that Git ignores. */
    public Set<Path> byGit() {
        return byGit;
    }

    /** The ignored files and folders that some files belong to. One that is itself named as an input does not count. */
    public Set<Path> among(List<Path> files) {
        Set<Path> found = new TreeSet<>();
        for (Path file : files) {
            for (Path each = file; each != null && !inputs.contains(each); each = each.getParent()) {
                if (byGit.contains(each) || NAMES.matches(each.getFileName())) {
                    found.add(each);
                }
            }
        }
        return found;
    }
}
