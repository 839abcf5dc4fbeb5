package io.omerta.cli.run;

import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.ProgramIdentity;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.shard.FoundParts;
import io.omerta.scenarios.shard.Shard;
import io.omerta.scenarios.shard.StudyFiles;
import io.omerta.scenarios.shard.StudyHeader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where the replications of a study are run: the same for every command whose replications can be spread. */
final class StudyOptions {
    /** Says where a cluster's task is expected to write: another program, or other files, would write elsewhere unseen. */
    static final String FOLDER = "--folder-of-parts";

    /** What says how a study is run, not what it is. */
    private static final Set<String> VALUED = Set.of(
            "--out",
            "--threads",
            "--shard",
            "--on",
            "--shards",
            "--sbatch",
            "--image",
            "--claim",
            "--pod-memory",
            "--pod-template",
            FOLDER);

    /** Makes a process that is warm run parts that nobody runs, after its own. */
    static final String OTHERS = "--and-others";

    private static final Set<String> FLAGS = Set.of("--json", "--no-pictures", OTHERS);

    @Option(
            names = "--shard",
            paramLabel = "K/N",
            description =
                    "Run only this shard of the replications, such as 3/40; \"omerta merge\" combines the shards.")
    private @Nullable String shard;

    @Option(
            names = OTHERS,
            description = "With --shard: continue with unclaimed shards in the same folder, which saves JVM warm-up.")
    private boolean others;

    @Option(names = FOLDER, hidden = true)
    private @Nullable String expected;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    private @Nullable FoundParts parts;

    /** Takes what parts have found instead of running anything. */
    void use(FoundParts found) {
        parts = found;
    }

    /** Whether replications are run, or were, by other processes than this one. */
    boolean isShared() {
        return shard != null || parts != null || cluster.isGiven();
    }

    /** The program that runs the replications, or has run them. */
    BuildInfo build() {
        BuildInfo own = BuildInfo.ofProcess();
        return parts != null && isOfAnotherProgram(parts)
                ? new BuildInfo(own.version(), parts.header().program(), false)
                : own;
    }

    private static boolean isOfAnotherProgram(FoundParts parts) {
        return !parts.header().program().equals(ProgramIdentity.of(BuildInfo.ofProcess()));
    }

    /** What other processes have found, or null. */
    @Nullable
    FoundParts parts() {
        return parts;
    }

    /** What need not be run any more. */
    KnownReplications known() {
        return parts == null ? KnownReplications.NONE : parts;
    }

    /**
     * Runs a part of a study if that is what was asked for.
     *
     * @param arguments the command line
     * @return how the command ends, or null if it goes on as usual
     */
    @Nullable
    CliExit runPart(
            Terminal terminal,
            RunOptions runOptions,
            SharedStudy study,
            List<String> arguments,
            RunCommandLine command) {
        if (parts != null && isOfAnotherProgram(parts) && study.mutation() == null) {
            requireSameFiles(study, parts.header());
            parts.assignTo(study.plan(), line -> terminal.err().println(line));
            terminal.err()
                    .println("note: commit " + parts.header().program()
                            + " ran these shards; the results are those of its models");
        } else if (parts != null) {
            requireSame(study, arguments, parts);
        }
        cluster.requireEngine();
        if (others && shard == null) {
            throw new InvalidInputException(OTHERS + " needs a shard to start with; add --shard, such as --shard 1/4");
        }
        if (shard == null && !cluster.isGiven()) {
            return null;
        }
        if (shard != null && cluster.isGiven()) {
            throw new InvalidInputException(
                    "--shard runs one shard here, and --on runs all on a cluster: give only one of them");
        }
        Shard part = shard == null ? Shard.WHOLE : Shard.parse(shard);
        StudyHeader header = header(study, part, arguments);
        Path folder = folder(runOptions.out(), study, header);
        if (shard == null) {
            if (!cluster.run(terminal, runOptions, study, header, folder)) {
                return CliExit.INTERRUPTED;
            }
            parts = FoundParts.read(List.of(folder));
            parts.requireAll();
            return null;
        }
        if (expected != null && !String.valueOf(folder.getFileName()).equals(expected)) {
            throw new InvalidInputException(
                    "the build or files on this computer differ from those that submitted the shard: here the study is "
                            + header.program());
        }
        StudyFiles.keep(folder, Path.of(""), study.files());
        PartRun run = new PartRun(terminal, runOptions, study, command, header, folder);
        return others ? run.withOthers(part) : run.alone(part);
    }

    static StudyHeader header(SharedStudy study, Shard part, List<String> arguments) {
        String program = ProgramIdentity.of(BuildInfo.ofProcess());
        return new StudyHeader(
                part,
                study.name(),
                program + " " + study.identity(),
                program,
                ArgumentList.without(arguments, VALUED, FLAGS),
                study.file(),
                Path.of("").toAbsolutePath().toString(),
                study.inputs(),
                study.size());
    }

    /** Parts of different studies never share a folder. */
    static Path folder(Path out, SharedStudy study, StudyHeader header) {
        CRC32 checksum = new CRC32();
        checksum.update(header.identity().getBytes(StandardCharsets.UTF_8));
        return out.resolve(study.name()).resolve("parts-" + HexFormat.of().toHexDigits((int) checksum.getValue()));
    }

    private static void requireSame(SharedStudy study, List<String> arguments, FoundParts parts) {
        StudyHeader own = header(study, Shard.WHOLE, arguments);
        if (!own.isSameStudy(parts.header())) {
            throw new InvalidInputException(
                    "the shards can no longer be merged: their study " + own.difference(parts.header()));
        }
    }

    /** Built-in files, named like "preset:omerta", belong to the program and may differ with it. */
    private static void requireSameFiles(SharedStudy study, StudyHeader header) {
        study.inputs().forEach((file, sha256) -> {
            if (!file.matches("[a-z-]+:[^/]+") && !header.inputs().containsValue(sha256)) {
                throw new InvalidInputException("the shards were run with a different version of " + file
                        + "; restore it, or the folder \"files\" beside the shards");
            }
        });
    }
}
