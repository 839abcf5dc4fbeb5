package io.omerta.cli.hunt;

import io.omerta.cli.terminal.Terminal;
import io.omerta.node.file.FileTrouble;
import io.omerta.scenarios.hunt.FoundScenario;
import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.RunCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where a scenario that violates something is written. */
final class FoundFile {
    @Option(
            names = "--to",
            paramLabel = "FILE",
            description =
                    "File for the failing scenario, or a folder if there are several variants (default: in out/NAME).")
    private @Nullable Path to;

    FoundFile() {}

    /** As if {@code --to} had named it. */
    FoundFile(Path to) {
        this.to = to;
    }

    /**
     * Before time is spent: nobody's file is overwritten.
     *
     * @param isFolder whether several are written
     * @throws InvalidInputException if something is in the way
     */
    void refuseTaken(boolean isFolder) {
        if (to != null && Files.exists(to) && !(isFolder && Files.isDirectory(to))) {
            throw new InvalidInputException(to + " exists; choose another name with --to, or remove it");
        }
    }

    /**
     * Where it is going to be written.
     *
     * @param isFolder whether several are written
     */
    Path folder(String scenario, boolean isFolder) {
        return to == null ? Path.of("out", scenario) : isFolder ? to : to.resolveSibling("");
    }

    /** Writes one of several. */
    Path write(Terminal terminal, Failing least, String scenario, String variant) {
        Path file = folder(scenario, true).resolve("minimal-" + variant + ".yaml");
        writeOrShow(terminal, least, scenario, file);
        return file;
    }

    /**
     * What cannot be written is shown, since it may have taken hours to find.
     *
     * @return SHA-256 of the trace of what is written
     */
    private static String writeOrShow(Terminal terminal, Failing least, String scenario, Path file) {
        try {
            return replace(terminal, least, scenario, file);
        } catch (IOException e) {
            terminal.out().stream()
                    .print(FoundScenario.text(least, scenario, Path.of("").toAbsolutePath()));
            throw new InvalidInputException(
                    "cannot write " + file + ": " + FileTrouble.reason(e)
                            + "; the failing scenario is printed instead: save it in the current folder, or choose another"
                            + " path with --to",
                    e);
        }
    }

    /**
     * What is there already may have taken hours to find, and is kept under another name.
     *
     * @return SHA-256 of the trace of what is written
     */
    private static String replace(Terminal terminal, Failing least, String scenario, Path file) throws IOException {
        for (String changed : FoundScenario.changedFiles(least)) {
            terminal.err()
                    .println("warning: " + changed + " changed during the search; " + file
                            + " was found with its earlier content, and may fail only with that");
        }
        if (!Files.isRegularFile(file)) {
            return FoundScenario.write(least, scenario, file);
        }
        Path kept = earlier(file, 1);
        for (int i = 2; Files.exists(kept) && Files.mismatch(kept, file) >= 0; i++) {
            kept = earlier(file, i);
        }
        boolean isKept = Files.exists(kept);
        if (!isKept) {
            Files.copy(file, kept);
        }
        try {
            return FoundScenario.write(least, scenario, file);
        } finally {
            if (!Files.exists(file) || Files.mismatch(kept, file) >= 0) {
                terminal.err().println("the earlier content of " + file + " is saved as " + kept);
            } else if (!isKept) {
                Files.delete(kept);
            }
        }
    }

    private static Path earlier(Path file, int number) {
        return file.resolveSibling("earlier-" + number + "-" + file.getFileName());
    }

    /**
     * Writes what was found, and says so.
     *
     * @param hunted runs that it took to find it, if it had to be looked for
     * @param runs that it took to make it small
     */
    Path write(Terminal terminal, String scenario, Failing least, long hunted, long runs) {
        Path file = to == null
                ? Path.of("out", scenario, "minimal-" + least.violation().id() + ".yaml")
                : to;
        String trace = writeOrShow(terminal, least, scenario, file);
        terminal.out().println("violated  " + least.violation().statement());
        terminal.out().println(least.violation().measured().indent(10).stripTrailing());
        terminal.out()
                .println("minimal   " + size(least) + ", " + (hunted > 0 ? "found after " + runs(hunted) + " and " : "")
                        + "minimised in " + (hunted > 0 ? runs : runs(runs)));
        terminal.out().println("replay    " + RunCommandLine.of("run", file));
        terminal.err().println("sequence diagram: " + RunCommandLine.of("view", file));
        terminal.out().println("trace     " + trace);
        return file;
    }

    static String runs(long count) {
        return count + (count == 1 ? " run" : " runs");
    }

    static String size(Failing failing) {
        return FoundScenario.size(failing);
    }
}
