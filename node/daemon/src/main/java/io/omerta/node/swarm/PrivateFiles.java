package io.omerta.node.swarm;

import io.omerta.node.identity.SecretFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The rule for what stays on this computer when a folder is sent to a VM, by a job or an upload: {@code .git}, {@code .env},
 * {@code .env.*}, what Git ignores, and a node's folder, backups and key files. It applies to what is found in a folder, so a path that the
 * owner names is always sent. An instance serves one transfer.
 */
public final class PrivateFiles {
    private static final Pattern NAMES =
            Pattern.compile("\\.git|\\.env(\\..*)?", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    /** Git sets these for hooks and aliases. They would make it judge a folder by the rules of another repository, or by none. */
    private static final Set<String> REPOSITORY_VARIABLES =
            Set.of("GIT_DIR", "GIT_WORK_TREE", "GIT_COMMON_DIR", "GIT_INDEX_FILE");

    private static final String ANY_NAME = "omerta-any-name";

    private final Set<Path> ignored = new HashSet<>();

    /**
     * What a folder holds, each list sorted by name.
     *
     * @param kept must not be sent
     */
    public record Content(List<Path> sent, List<Path> kept) {}

    /**
     * Divides the entries of a folder. To be called for a folder before those inside it.
     *
     * @param isNamed whether the owner has named the folder itself
     * @throws IllegalArgumentException if it cannot be told what Git ignores there
     */
    public Content of(Path folder, boolean isNamed) throws IOException {
        if (isNamed || Files.exists(folder.resolve(".git"))) {
            askGit(folder);
        }
        boolean isNode = isNode(folder);
        List<Path> sent = new ArrayList<>();
        List<Path> kept = new ArrayList<>();
        for (Path entry : JobFolder.content(folder)) {
            boolean isPrivate = isNode
                    || NAMES.matcher(String.valueOf(entry.getFileName())).matches()
                    || ignored.contains(entry)
                    || isNode(entry)
                    || SecretFiles.holdsKeys(entry);
            (isPrivate ? kept : sent).add(entry);
        }
        return new Content(sent, kept);
    }

    private static boolean isNode(Path folder) {
        return Files.exists(folder.resolve("identity.key"))
                && (Files.exists(folder.resolve("omerta.yaml")) || Files.isDirectory(folder.resolve("admin")));
    }

    private void askGit(Path folder) throws IOException {
        Path repository = folder.toRealPath();
        while (repository != null && !isRepository(repository)) {
            if (repository.endsWith(".git")) {
                return; // Git ignores nothing in its own folder, and refuses to be asked there
            }
            repository = repository.getParent();
        }
        if (repository == null) {
            return;
        }
        ignored.removeIf(path -> path.startsWith(folder));
        if (!repository.equals(folder.toRealPath()) && isIgnoredAsAWhole(folder.toRealPath())) {
            return; // so it was named, and is wanted
        }
        Answer answer = git(folder, "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory");
        if (!answer.isSuccess()) {
            throw new IllegalArgumentException(
                    "git cannot tell which files in " + folder
                            + " are ignored, and those are not sent; make \"git status\" work there, or name the files to send");
        }
        for (String name : answer.output().split("\0", -1)) {
            try {
                ignored.add(name.isEmpty() ? folder : folder.resolve(name));
            } catch (InvalidPathException noText) {
                throw new IllegalArgumentException(
                        "the name of an ignored file in " + folder + " is not UTF-8; rename it", noText);
            }
        }
    }

    /** As by {@code data/} or {@code data/*}, but not by a {@code *} for the whole repository. */
    private static boolean isIgnoredAsAWhole(Path folder) {
        Predicate<Path> isIgnored = path ->
                git(folder, "check-ignore", "-q", "--no-index", path.toString()).isSuccess();
        return isIgnored.test(folder.resolve(ANY_NAME))
                && (isIgnored.test(folder) || !isIgnored.test(folder.resolveSibling(ANY_NAME)));
    }

    private static boolean isRepository(Path folder) {
        Path git = folder.resolve(".git");
        return Files.exists(git.resolve("HEAD")) || Files.isRegularFile(git, LinkOption.NOFOLLOW_LINKS);
    }

    private record Answer(boolean isSuccess, String output) {}

    /** The repository's configuration could otherwise make Git run a program. */
    private static Answer git(Path folder, String... arguments) {
        List<String> command = new ArrayList<>(List.of("git", "-c", "core.fsmonitor="));
        command.addAll(List.of(arguments));
        try {
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD);
            builder.environment().keySet().removeAll(REPOSITORY_VARIABLES);
            Process git = builder.start();
            String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Answer(git.onExit().join().exitValue() == 0, output);
        } catch (IOException noGit) {
            return new Answer(false, "");
        }
    }
}
