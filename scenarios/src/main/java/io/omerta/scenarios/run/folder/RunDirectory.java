package io.omerta.scenarios.run.folder;

import io.omerta.reports.WholeFile;
import io.omerta.reports.html.ReportLinks;
import io.omerta.scenarios.data.RunFiles;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Suite;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.policy.RecordedDecision;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The directory of a run: {@code out/<scenario>/<run>}. It is written under a temporary name and renamed when whole, so a
 * directory that stands under its own name is complete. The name of a run follows from everything that decides its outcome:
 * its seed, its resolved scenario and the content of every file that this names. The same run goes to the same place, and no
 * other does. A run that was interrupted has "-interrupted" in its name, and never takes the place of a complete one. One in
 * which language models decide live is never the same as another, and gets a number.
 */
public final class RunDirectory {
    /** Of the folder of a run, where the files are that its scenario names; there is none if it names none. */
    public static final String INPUTS = RunInputs.FOLDER;

    private static final String LATEST = LatestRun.NAME;
    private static final int NAME_DIGITS = 8;
    private static final int LONG_NAME_DIGITS = 14;
    private static final int MOST_ATTEMPTS = 20;
    private static final String OTHER_FOLDER = ", or choose another folder with --out DIR";

    private final Path out;
    private final Path parent;
    private final String name;
    private final Path draft;

    /** Null for a suite, which names scenarios that have folders of their own. */
    private final @Nullable RunInputs inputs;

    private final boolean isLive;

    /** From then on the name of the draft is free, and may be that of another run of the same. */
    private boolean isPlaced;

    private boolean pictures = true;

    private RunDirectory(Path out, Path parent, String name, Path draft, @Nullable RunInputs inputs, boolean isLive) {
        this.isLive = isLive;
        this.out = out;
        this.parent = parent;
        this.name = name;
        this.draft = draft;
        this.inputs = inputs;
    }

    /**
     * Makes room for a run, before it starts, so that an unwritable folder is known before hours are spent.
     *
     * @param label what else decides the outcome, such as the program's commit and the variant that was chosen; or ""
     * @throws InvalidInputException if the folder cannot be written, or a cassette has changed meanwhile
     */
    public static RunDirectory prepare(Path out, Scenario scenario, String label) {
        return prepareAs(out, scenario.name(), name(scenario, label), scenario);
    }

    /**
     * The finished directory of a run that was made before, of the same scenario and with the same content of all files.
     *
     * @param label as it was given to {@link #prepare}
     * @return null if there is none that is complete
     */
    public static @Nullable Path find(Path out, Scenario scenario, String label) {
        if (ProgramSpec.mayReadUnlistedFiles(scenario)
                || scenario.variants().stream().map(Variant::scenario).anyMatch(ProgramSpec::mayReadUnlistedFiles)) {
            return null;
        }
        Path place = out.resolve(scenario.name()).resolve(name(scenario, label));
        return Files.isRegularFile(place.resolve("index.html")) && isOf(place, scenario) ? place : null;
    }

    /** Enough for sweeps and suites; of ten thousand runs, two would have the same once in a hundred times. */
    private static boolean isOf(Path run, Scenario scenario) {
        try {
            Map<String, String> kept = ScenarioDraft.of(Files.readString(run.resolve("scenario.resolved.yaml")), run)
                    .values();
            Map<String, String> wanted =
                    ScenarioDraft.of(scenario.resolvedYaml(), run).values();
            return kept.keySet().equals(wanted.keySet())
                    && kept.entrySet().stream()
                            .allMatch(value -> value.getValue().startsWith(INPUTS + "/")
                                    || value.getValue().equals(wanted.get(value.getKey())));
        } catch (IOException | InvalidInputException damaged) {
            return false;
        }
    }

    /** A sweep that joins tables reads them from the folders of its points, so no two of these may have the same name. */
    private static String name(Scenario scenario, String label) {

        return name("seed-" + scenario.seed() + "-", identity(scenario) + label, LONG_NAME_DIGITS);
    }

    /**
     * What decides the outcome of a scenario: its text with every default written out, and the content of every file that it
     * names. Two scenarios with the same identity give the same results by the same program.
     */
    public static String identity(Scenario scenario) {
        return scenario.resolvedYaml() + RunInputs.identity(scenario);
    }

    private static String name(String prefix, String identity, int digits) {
        return prefix + TraceHash.sha256(identity).substring(0, digits);
    }

    /**
     * Makes room for the summary of a sweep.
     *
     * @param program tells apart programs that may compute something else
     * @throws InvalidInputException if the folder cannot be written
     */
    public static RunDirectory prepareSweep(Path out, Scenario scenario, String program) {
        return prepareAs(
                out, scenario.name() + "-sweep", name("sweep-", identity(scenario) + program, NAME_DIGITS), scenario);
    }

    /**
     * Makes room for the summary of a suite.
     *
     * @param label tells apart suites of one name whose results may differ
     * @throws InvalidInputException if the folder cannot be written
     */
    public static RunDirectory prepare(Path out, Suite suite, String label) {
        return prepareAs(out, suite.name(), name("suite-", suite.resolvedYaml() + label, NAME_DIGITS), null);
    }

    /** Makes room for what is merged from shards without their scenario. */
    public static RunDirectory prepareMerged(Path out, String study, String identity) {
        if (!study.matches("[a-z0-9-]+")) {
            throw new InvalidInputException("the shards are damaged: \"" + study + "\" is not the name of a study");
        }
        return prepareAs(out, study, name("merged-", identity, NAME_DIGITS), null);
    }

    private static RunDirectory prepareAs(Path out, String folder, String name, @Nullable Scenario scenario) {
        Path parent = out.resolve(folder);
        Path latest = out.resolve(LATEST);
        if (folder.equals(LATEST)) {
            throw new InvalidInputException(unwritable(out) + latest
                    + " is the link to the newest run; give the scenario another name, with --set name=NAME");
        }
        if (Files.isDirectory(latest, LinkOption.NOFOLLOW_LINKS)) {
            throw new InvalidInputException(unwritable(out) + latest
                    + " is a folder, where the link to the newest run belongs; move it away" + OTHER_FOLDER);
        }
        Path draft = null;
        try {
            Files.createDirectories(parent);
            draft = freshDirectory(parent, "." + name + ".");
            RunInputs inputs = scenario == null ? null : RunInputs.keep(scenario, draft);
            return new RunDirectory(out, parent, name, draft, inputs, scenario != null && isLive(scenario));
        } catch (IOException e) {
            discard(draft);
            throw new InvalidInputException(
                    unwritable(out) + reason(parent, e) + "; free disk space" + OTHER_FOLDER, e);
        } catch (InvalidInputException changed) {
            discard(draft);
            throw changed;
        }
    }

    private static boolean isLive(Scenario scenario) {
        return scenario.variants().stream().anyMatch(variant -> isLive(variant.scenario()))
                || AgentServices.agentsOf(scenario).conversations().mode() == Conversations.Mode.LIVE;
    }

    /** Not a temporary directory of the Java platform, which is closed to everybody else: results are to be shared. */
    private static Path freshDirectory(Path parent, String prefix) throws IOException {
        int number = 0;
        while (true) {
            try {
                return Files.createDirectory(parent.resolve(prefix + number));
            } catch (FileAlreadyExistsException taken) {
                number++; // by another run of the same, or by what was left when one was killed
            }
        }
    }

    /** Says that a folder, which was given as that of a run, lacks a file, and what to do. */
    public static String lacks(Path folder, String file) {
        return "it has no " + file
                + (folder.endsWith(LATEST)
                        ? "; \"omerta run\" creates that link in its --out when a run has ended"
                        : "; try " + (Files.exists(folder.resolve(LATEST)) ? folder.resolve(LATEST) : "out/latest"));
    }

    /** Whether a folder sums up a suite or a sweep, whose runs have folders of their own. */
    public static boolean isSummary(Path folder) {
        try {
            return String.valueOf(folder.toRealPath().getFileName()).matches("(suite|sweep)-\\p{XDigit}{8}.*");
        } catch (IOException missing) {
            return false;
        }
    }

    /** Whether the report gets SVG and PNG files of its charts, as it does by default. */
    public RunDirectory pictures(boolean wanted) {
        pictures = wanted;
        return this;
    }

    /** The folder that holds it and the other runs of its name. */
    public Path parent() {
        return parent;
    }

    /** Where files can be put while the run goes on. */
    public Path draft() {
        return draft;
    }

    /**
     * Writes the report and gives the directory its name.
     *
     * @return the finished directory
     * @throws InvalidInputException if the folder cannot be written or charts cannot be drawn; what was written until
     *     then is kept
     */
    public Path finish(RunOutcome outcome, String scenarioFile) {
        return finish(outcome, scenarioFile, List.of());
    }

    /** The same, with more to write. */
    public Path finish(RunOutcome outcome, String scenarioFile, List<RunFiles> further) {
        List<RunFiles> files = new ArrayList<>();
        outcome.decisions().forEach((variant, taken) -> {
            String file = "decisions" + (variant.isEmpty() ? "" : "-" + variant) + ".jsonl";
            if (!taken.isEmpty()) {
                files.add(new RunFiles(
                        file,
                        folder -> Files.write(
                                folder.resolve(file),
                                taken.stream().map(RecordedDecision::toLine).toList())));
            }
        });
        files.add(new RunFiles(TraceFile.NAME, folder -> TraceFile.write(folder, scenarioFile, outcome.traces())));
        files.addAll(outcome.data().files());
        files.addAll(further);
        return finish(outcome.result(), files);
    }

    /** Files that the scenario names and that are no longer what the run has read; empty if all are. */
    public List<String> changedInputs() {
        return inputs == null ? List.of() : inputs.changedSince();
    }

    private RunResult repeatable(RunResult result) throws IOException {
        if (inputs == null) {
            return result;
        }
        inputs.keepRecordings();
        return result.with(
                inputs.scenarioText(),
                changedInputs().stream()
                        .map(file -> file
                                + " changed during the run. The run used its earlier content, which is saved in the folder "
                                + RunInputs.FOLDER + ".")
                        .toList());
    }

    /** {@link #finish(RunOutcome, String)} for a suite, whose traces are kept by the runs of its scenarios. */
    public Path finish(RunResult result, List<RunFiles> further) {
        String usual = result.completion() == Completion.INTERRUPTED ? name + "-interrupted" : name;
        Path place = parent.resolve(usual);
        for (int number = 2; isLive && Files.exists(place); number++) {
            place = parent.resolve(usual + "-" + number);
        }
        Path written = draft;
        DraftFiles files = new DraftFiles(draft, further);
        try {
            files.write(repeatable(result), pictures);
            takePlace(place);
            isPlaced = true;
            written = place;
            ReportLinks.leadBack(result, place, WholeFile::write);
            LatestRun.point(out, place, String.valueOf(draft.getFileName()));
            return place;
        } catch (IOException e) {
            throw new InvalidInputException(unwritable(out) + reason(written, e) + "; " + kept(written, files), e);
        } catch (IllegalStateException | InvalidInputException told) {
            throw new InvalidInputException(told.getMessage() + "; " + kept(written, files), told);
        }
    }

    /** Puts the draft where an earlier run of the same may stand, and another process may just be putting its own. */
    private void takePlace(Path place) throws IOException {
        Path old = null;
        for (int attempt = 1; ; attempt++) {
            if (Files.exists(place, LinkOption.NOFOLLOW_LINKS)) {
                old = old == null ? freshDirectory(parent, ".old.") : old;
                try {
                    Files.move(place, old.resolve("run-" + attempt));
                } catch (NoSuchFileException takenAwayByAnother) {
                    continue;
                }
            }
            try {
                Files.move(draft, place, StandardCopyOption.ATOMIC_MOVE);
                break;
            } catch (FileSystemException taken) {
                if (attempt == MOST_ATTEMPTS || !Files.exists(draft) || !Files.exists(place)) {
                    throw taken;
                }
            }
        }
        if (old != null) {
            delete(old);
        }
    }

    /** Leaves nothing behind of a run that failed. */
    public void discard() {
        if (!isPlaced) {
            discard(draft);
        }
    }

    private static void discard(@Nullable Path draft) {
        if (draft == null || !Files.exists(draft)) {
            return;
        }
        try {
            delete(draft);
        } catch (IOException e) {
            // A leftover temporary folder is no reason to hide the failure that led here.
            draft.toFile().deleteOnExit();
        }
    }

    /** Gives what was written a name under which {@link #discard} leaves it alone, and says where it is. */
    private String kept(Path written, DraftFiles files) {
        if (!files.hasResult()) {
            return "nothing could be saved; free disk space" + OTHER_FOLDER;
        }
        Path kept = written;
        if (written.equals(draft)) {
            kept = draft.resolveSibling("incomplete" + draft.getFileName());
            for (int number = 2; Files.exists(kept); number++) {
                kept = draft.resolveSibling("incomplete" + draft.getFileName() + "-" + number);
            }
            try {
                Files.move(draft, kept);
            } catch (IOException e) {
                return "the partial output could not be saved";
            }
        }
        return files.advice(kept);
    }

    private static void delete(Path directory) throws IOException {
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, IOException failure) throws IOException {
                Files.delete(visited);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static String unwritable(Path out) {
        return "cannot write results to " + out + ": ";
    }

    private static String reason(Path folder, IOException e) {
        for (Path part = folder; part != null; part = part.getParent()) {
            if (Files.exists(part) && !Files.isDirectory(part)) {
                return part + " is a file";
            }
        }
        if (e instanceof AccessDeniedException denied) {
            return "no permission to write " + denied.getFile();
        }
        if (e instanceof FileSystemException failure && failure.getReason() != null) {
            return failure.getFile() + ": " + failure.getReason();
        }
        return e instanceof FileSystemException failure
                ? failure.getFile() + " cannot be created there"
                : String.valueOf(e.getMessage());
    }
}
