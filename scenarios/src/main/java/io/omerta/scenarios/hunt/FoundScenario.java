package io.omerta.scenarios.hunt;

import io.omerta.reports.WholeFile;
import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.ShippedFiles;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Scenario.InputFile;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.folder.RunInputs;
import io.omerta.scenarios.workload.Attacker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A failing scenario as a file that anybody can run. */
public final class FoundScenario {
    private FoundScenario() {}

    /** How much happens in it, and so how much there is to understand: faults, the attacker's moves, and work. */
    public static int steps(ScenarioDraft draft) {
        return draft.length("faults") + Attacker.of(loaded(draft)).steps(draft);
    }

    /** How large it is, in words. */
    public static String size(Failing failing) {
        int steps = steps(failing.draft());
        int operations = failing.draft().length(ScheduleMinimiser.OPERATIONS);
        return steps + (steps == 1 ? " step, " : " steps, ")
                + (operations == 0 ? "" : operations + (operations == 1 ? " operation, " : " operations, "))
                + failing.events() + " events";
    }

    /**
     * The text of its file.
     *
     * @param name of the scenario that it was found in
     * @param folder absolute; files are named from there
     */
    public static String text(Failing failing, String name, Path folder) {
        return movedTo(folder, failing.draft())
                .with(
                        "title",
                        quoted((failing.draft().has("attack") ? "Attack on " : "Violates ")
                                + failing.violation().id()))
                .with(
                        "description",
                        quoted(failing.violation().statement() + "; found in " + name + ": "
                                + failing.violation().measured()))
                .text();
    }

    /**
     * Writes it, and runs what was written. Files that it names are named from its new place. If one of them has {@linkplain
     * #changedFiles changed}, it is run with what they held before.
     *
     * @param name of the scenario that it was found in
     * @return SHA-256 of the run's trace
     * @throws IllegalStateException if it does not violate the same again
     */
    public static String write(Failing failing, String name, Path file) throws IOException {
        WholeFile.write(file, text(failing, name, folderOf(file)));
        Scenario written =
                changedFiles(failing).isEmpty() ? ScenarioLoader.load(file, List.of()) : loaded(failing.draft());
        Trial again = Trial.of(written, Long.MAX_VALUE, () -> false);
        if (again == null || again.of(failing.violation().id()) == null) {
            ProgramTrials.requireDeterministic(written, () -> false);
            throw new IllegalStateException(
                    file + " does not violate " + failing.violation().id() + " again");
        }
        return again.trace();
    }

    /** Writes one run of a search as it was, and names its files from the new place. */
    public static void save(ScenarioDraft run, Path file) throws IOException {
        WholeFile.write(
                file, movedTo(folderOf(file), Minimiser.withoutDefaults(run)).text());
    }

    private static Path folderOf(Path file) throws IOException {
        return Files.createDirectories(file.toAbsolutePath().normalize().resolveSibling(""));
    }

    /** Copies a scenario file, and names its files from the new place. */
    public static void copy(Path from, Path to) throws IOException {
        WholeFile.write(
                to,
                movedTo(folderOf(to), ScenarioDraft.of(Files.readString(from), from.resolveSibling("")))
                        .text());
    }

    /** Files that it names and that are no longer what it was found with. */
    public static List<String> changedFiles(Failing failing) {
        return RunInputs.changedSince(loaded(failing.draft()));
    }

    private static Scenario loaded(ScenarioDraft draft) {
        return Objects.requireNonNull(draft.load(), "it has been run");
    }

    /** With its files named from another folder. */
    public static ScenarioDraft movedTo(Path folder, ScenarioDraft draft) {
        Path before = draft.directory().toAbsolutePath().normalize();
        Map<String, String> paths = new TreeMap<>();
        UnaryOperator<String> moved = path -> {
            String way = folder.relativize(before.resolve(path)).toString();
            return way.isEmpty() ? "." : way;
        };
        Scenario scenario = loaded(draft);
        for (InputFile file : ShippedFiles.others(scenario)) {
            paths.put(file.path(), moved.apply(file.path()));
        }
        return ProgramSpec.occursIn(scenario) ? draft.withFilesAt(paths, moved) : draft.withFilesAt(paths);
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''").replace('\n', ' ') + "'";
    }
}
