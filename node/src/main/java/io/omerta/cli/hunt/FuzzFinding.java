package io.omerta.cli.hunt;

import static java.util.Objects.requireNonNull;

import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.protocol.v3.fuzz.Control;
import io.omerta.protocol.v3.fuzz.Fuzzer;
import io.omerta.scenarios.campaign.FoundRun;
import io.omerta.scenarios.hunt.Budget;
import io.omerta.scenarios.hunt.FirstFailure;
import io.omerta.scenarios.hunt.Minimiser;
import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.hunt.Trials;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.network.fuzz.FuzzSpec;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What is kept of a history that violates a claim.
 *
 * @param scenario its minimised file
 * @param size of that, in words
 * @param run the folder of that scenario's run, with its report and playback
 */
record FuzzFinding(Path scenario, String size, Path run) {
    /** A count, so that the result repeats. Most histories need under 200. */
    private static final long MINIMISING_RUNS_MAX = 1000;

    private static final String SCENARIO = """
            schema_version: 3
            name: fuzz-%1$s
            seed: %1$s
            replications: 1
            network: {preset: omerta, nodes: %2$s}
            workload: {type: fuzz, without: %3$s, moves: %4$s}
            """;

    /** @param token ends the minimising; what it has reached is still kept */
    static FuzzFinding keep(
            Fuzzer.Result result, List<Control> without, Path out, Terminal terminal, CancellationToken token)
            throws IOException {
        Path scenarios = Files.createDirectories(out.resolve(FuzzSpec.TYPE));
        Failing least = minimise(result, without, terminal, token);
        FoundFile found = new FoundFile(scenarios);
        Path file = found.write(terminal, least, "seed " + result.seed(), Long.toString(result.seed()));
        BuildInfo build = BuildInfo.ofProcess();
        FoundRun run = FoundRun.of(file, out, folder -> folder.resolve("view-0.html"), build.commit(), build.dirty());
        if (!run.trouble().isEmpty()) {
            throw new InvalidInputException(run.trouble());
        }
        return new FuzzFinding(file, FoundFile.size(least), Path.of(run.folder()));
    }

    private static Failing minimise(
            Fuzzer.Result result, List<Control> without, Terminal terminal, CancellationToken token) {
        String text = SCENARIO.formatted(
                result.seed(),
                FuzzSpec.NODES,
                without.stream().map(FuzzReport::id).toList(),
                result.moves());
        Failing whole = FirstFailure.of(
                ScenarioLoader.loadText("fuzz.yaml", text, Path.of(""), List.of()),
                null,
                new Trials(new Budget(1, Long.MAX_VALUE, () -> 0, new CancellationToken())));
        Budget budget = new Budget(MINIMISING_RUNS_MAX, Long.MAX_VALUE, () -> 0, token);
        try (ProgressLine progress = new ProgressLine(terminal)) {
            return Minimiser.minimise(
                    requireNonNull(whole, "a history repeats itself"),
                    new Trials(budget),
                    less -> progress.update(() -> "minimising seed " + result.seed() + ": " + FoundFile.size(less)
                            + ", " + FoundFile.runs(budget.runs())));
        }
    }
}
