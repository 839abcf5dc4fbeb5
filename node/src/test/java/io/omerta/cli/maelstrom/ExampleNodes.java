package io.omerta.cli.maelstrom;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.omerta.cli.scenario.Workspace;
import io.omerta.scenarios.hunt.Budget;
import io.omerta.scenarios.hunt.FoundScenario;
import io.omerta.scenarios.hunt.Hunt;
import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.hunt.Trials;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.maelstrom.MaelstromWorkload;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the nodes in {@code examples/maelstrom} must do in each language. */
abstract class ExampleNodes {
    /** Of the hunts that must find nothing. */
    private static final int RUNS = Integer.getInteger("omerta.correct.runs", 6);

    /**
     * The absolute path of the right node, and its arguments; with {@code --bug} after them it has its bug.
     *
     * @param workload such as "g-set"
     */
    protected abstract List<String> command(String workload) throws Exception;

    @ParameterizedTest
    @EnumSource(MaelstromWorkload.class)
    void theRightNodeHolds(MaelstromWorkload workload, @TempDir Path folder) throws Exception {
        Workspace user = scenario(workload, folder, "");
        assertSays(
                user.omerta(0, "run ~/scenario.yaml"),
                "held          " + workload.checker().statement(),
                "held          the program is deterministic");
        // Not the command, which calls a search of a few runs inconclusive.
        Hunt.Result result = hunt(folder, RUNS);
        assertNull(result.failing());
        assertEquals(0, result.unjudged());
    }

    @ParameterizedTest
    @EnumSource(MaelstromWorkload.class)
    void theBugIsFoundAndReplays(MaelstromWorkload workload, @TempDir Path folder) throws Exception {
        Workspace user = scenario(workload, folder, " --bug");
        // Without the minimiser, which takes most of the command's time; MaelstromIT has it.
        Failing found = hunt(folder, 60).failing();
        assertNotNull(found, "60 runs did not find the bug");
        assertEquals(workload.checker().id(), found.violation().id());
        FoundScenario.write(found, "found", folder.resolve("found.yaml"));
        assertSays(
                user.omerta(1, "run ~/found.yaml"), found.violation().measured().replaceFirst("(?s)\n.*", ""));
        user.omerta(0, "replay ~/out/latest");
    }

    private static Hunt.Result hunt(Path folder, int runs) {
        return Hunt.run(
                ScenarioLoader.load(folder.resolve("scenario.yaml"), List.of()),
                Set.of(),
                new Trials(new Budget(runs, Long.MAX_VALUE, () -> 0, new CancellationToken())),
                (draft, trial, covered) -> {});
    }

    private Workspace scenario(MaelstromWorkload workload, Path folder, String bug) throws Exception {
        Workspace user = new Workspace(folder);
        user.omerta(
                0,
                "new maelstrom -w " + workload.word()
                        + " --node-count 3 --time-limit 5 --rate 10 --test-count 1 --to ~/scenario.yaml -- "
                        + String.join(" ", command(workload.word())) + bug);
        return user;
    }
}
