package io.omerta.cli.doctor;

import io.omerta.cli.process.BuildInfo;
import io.omerta.node.file.TemporaryFiles;
import io.omerta.reports.chart.Fonts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One thing a run needs from the machine, and whether it is there.
 *
 * @param name what was looked at
 * @param status result
 * @param detail what was found
 * @param remedy what to do about it; "" if the status is OK
 */
public record MachineCheck(String name, Status status, String detail, String remedy) {
    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;
    private static final int OLDEST_JAVA = 25;

    public enum Status {
        OK,
        /** Runs work, with the restriction given. */
        WARN,
        /** Runs do not work. */
        FAIL
    }

    private static MachineCheck ok(String name, String detail) {
        return new MachineCheck(name, Status.OK, detail, "");
    }

    public static MachineCheck java(int featureVersion, String description) {
        return featureVersion >= OLDEST_JAVA
                ? ok("java", description)
                : new MachineCheck(
                        "java",
                        Status.FAIL,
                        description,
                        "install a JDK 25 or newer and set JAVA_HOME to its directory");
    }

    static MachineCheck cores(int count) {
        return count > 1
                ? ok("cores", count + "; replications run in parallel")
                : new MachineCheck("cores", Status.WARN, "1; replications run one after another", "use more cores");
    }

    static MachineCheck memory(long heapLimitBytes) {
        String detail = "heap limit " + heapLimitBytes / MIB + " MiB";
        return heapLimitBytes >= GIB
                ? ok("memory", detail)
                : new MachineCheck(
                        "memory",
                        Status.WARN,
                        detail + "; large networks may not fit",
                        "set OMERTA_JAVA_OPTS=-Xmx2g if the computer has it");
    }

    /** @param folder where results are to go; need not exist */
    static MachineCheck resultsFolder(Path folder) {
        Path existing = nearestExisting(folder);
        try {
            Files.delete(Files.createTempFile(existing, ".omerta-", ".tmp"));
            return ok("results folder", folder.toAbsolutePath() + " can be written");
        } catch (IOException e) {
            return new MachineCheck(
                    "results folder",
                    Status.FAIL,
                    Files.isDirectory(existing) ? "cannot write in " + existing : existing + " is a file",
                    "make it writable, or choose another folder with --out DIR");
        }
    }

    static MachineCheck temporaryFolder() {
        return TemporaryFiles.trouble()
                .map(why -> new MachineCheck(
                        "temporary",
                        Status.WARN,
                        why + "; models in Java, clusters, devnets and images need some",
                        TemporaryFiles.REMEDY))
                .orElseGet(() -> ok("temporary", TemporaryFiles.folder() + " can be written"));
    }

    public static MachineCheck disk(Path folder) {
        return disk(nearestExisting(folder).toFile().getUsableSpace());
    }

    static MachineCheck disk(long freeBytes) {
        String detail = freeBytes / MIB + " MiB free";
        if (freeBytes >= GIB) {
            return ok("disk", detail);
        }
        return new MachineCheck(
                "disk",
                freeBytes < 100 * MIB ? Status.FAIL : Status.WARN,
                detail,
                "free some space, or choose another disk with --out DIR");
    }

    static MachineCheck surroundings(String timeZone, Locale locale) {
        return ok("surroundings", timeZone + ", " + locale.toLanguageTag() + "; results depend on neither");
    }

    static MachineCheck fonts(boolean areThere) {
        return areThere
                ? ok("fonts", "charts can be drawn as SVG and PNG")
                : new MachineCheck(
                        "fonts", Status.WARN, "none; only a browser draws the charts of reports", Fonts.REMEDY);
    }

    /** What agents need to ask language models; a run that replays recordings needs nothing. */
    static MachineCheck languageModels(Collection<String> variables) {
        List<String> keys = Stream.of("ANTHROPIC_API_KEY", "OPENAI_API_KEY")
                .filter(variables::contains)
                .toList();
        return ok(
                "models",
                keys.isEmpty()
                        ? "no key in ANTHROPIC_API_KEY or OPENAI_API_KEY; agents replay recordings, or ask a server without keys"
                        : String.join(" and ", keys) + " set; agents can ask live");
    }

    static MachineCheck commit(BuildInfo build) {
        return build.commit().equals("unknown")
                ? new MachineCheck(
                        "commit",
                        Status.WARN,
                        "unknown; results cannot name the program that made them",
                        "run from a git checkout, with git installed")
                : ok("commit", build.shortCommit());
    }

    private static Path nearestExisting(Path folder) {
        Path existing = folder.toAbsolutePath().normalize();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        return existing;
    }
}
