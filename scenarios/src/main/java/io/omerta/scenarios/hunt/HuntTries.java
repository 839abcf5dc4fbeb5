package io.omerta.scenarios.hunt;

import io.omerta.scenarios.data.TriesCsv;
import io.omerta.scenarios.load.Adversary;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.sim.record.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The runs of a hunt as a table: what the adversary did in each, as {@code --set} takes it, and what came of it. */
public final class HuntTries implements AutoCloseable {
    /** Columns that the table has for every workload, since programs read them by position. A workload's other keys follow. */
    private static final List<String> SETTINGS = List.of(
            "faults",
            "workload.faulty",
            "workload.locks",
            "agents.members",
            "workload.session_duration",
            "workload.metered",
            "duration",
            "workload.attack.moves");

    private static final List<String> MEASURED = List.of("variant", "events", "virtual_time_s", "trace");

    private final List<String> settings = new ArrayList<>(SETTINGS);
    private final TriesCsv table;

    /**
     * @param goesOn whether the rows of an interrupted hunt stay
     * @throws io.omerta.scenarios.model.InvalidInputException if the file cannot be written
     */
    public HuntTries(Path file, Scenario scenario, boolean goesOn) {
        List<Scenario> hunted = Stream.concat(
                        Stream.of(scenario), scenario.variants().stream().map(Variant::scenario))
                .toList();
        if (hunted.stream().anyMatch(each -> Adversary.of(each).controls() != null)) {
            settings.add("workload.liars"); // even if the workload has no such key: the table's format has it there
        }
        hunted.stream()
                .filter(each -> Attacker.of(each).control() != Attacker.Control.DECLARED
                        || Adversary.of(each).controls() != null)
                .flatMap(each -> Attacker.of(each).moveKeys().stream())
                .distinct()
                .filter(key -> !settings.contains(key))
                .forEach(settings::add);
        hunted.stream()
                .flatMap(each -> Setting.variedKeys(each).stream())
                .distinct()
                .filter(key -> !settings.contains(key))
                .forEach(settings::add);
        List<String> columns = new ArrayList<>(MEASURED);
        columns.addAll(settings);
        this.table = new TriesCsv(file, columns, goesOn);
    }

    /**
     * Adds a run.
     *
     * @param variant that is hunted, or ""
     * @param trial null for one that was broken off
     */
    public void add(String variant, ScenarioDraft draft, @Nullable Trial trial) {
        List<String> violated = trial == null
                ? List.of()
                : trial.violated().stream().map(Trial.Violation::id).toList();
        List<String> row = new ArrayList<>(List.of(variant));
        row.addAll(
                trial == null
                        ? List.of("", "", "")
                        : List.of(
                                Long.toString(trial.events()), Double.toString(trial.endNanos() / 1e9), trial.trace()));
        for (String setting : settings) {
            String yaml = draft.yaml(setting);
            row.add(yaml == null ? "" : yaml);
        }
        String seed = draft.value("seed");
        table.add(
                seed == null ? "" : seed,
                !violated.isEmpty()
                        ? Outcome.VIOLATED
                        : trial == null || !trial.open().isEmpty() ? Outcome.INCONCLUSIVE : Outcome.HELD,
                violated,
                row);
    }

    public Path file() {
        return table.file();
    }

    @Override
    public void close() {
        table.close();
    }
}
