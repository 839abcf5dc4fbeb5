package io.omerta.scenarios.campaign;

import io.omerta.protocol.v3.fuzz.Fuzzer;
import io.omerta.protocol.v3.fuzz.Violation;
import io.omerta.scenarios.hunt.Budget;
import io.omerta.scenarios.hunt.Hunt;
import io.omerta.scenarios.hunt.PlanTrials;
import io.omerta.scenarios.hunt.Trials;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.load.challenge.DrawnWorlds;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Referee;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The searches that a mutant meets. A check reads "KIND SUBJECT SEED NUMBER". */
final class MutantSearch {
    private static final long FIXED_ATTEMPTS = 200;
    private static final long FUZZER_RUNS = 6;
    private static final int HISTORIES = 6;
    private static final Path HUNTS = Path.of("../../scenarios/hunts");

    private MutantSearch() {}

    /** Each turn has a challenge in its own world and a drawn one, a club, six ledger histories and a few fuzzed sessions. */
    static Stream<String> checks(long seed) {
        List<String> names = ChallengeLoader.shippedNames();
        return Stream.iterate(0, turn -> turn + 1).flatMap(turn -> {
            String challenge = names.get(turn % names.size());
            return Stream.concat(
                            IntStream.range(0, HISTORIES).mapToObj(number -> "history " + number),
                            Stream.of("fixed " + challenge, "club rough", "drawn " + challenge, "fuzzer sessions"))
                    .map(check -> check + " " + seed + " " + turn);
        });
    }

    static String run(String check) {
        String[] words = check.split(" ", 4);
        long seed = new RandomStreams(Long.parseLong(words[2])).stream(check).nextLong(Long.MAX_VALUE);
        return switch (words[0]) {
            case "fixed" -> plans(ChallengeLoader.load(words[1]).challenge(), seed, FIXED_ATTEMPTS);
            case "drawn" ->
                plans(
                        new DrawnWorlds(ChallengeLoader.load(words[1]), seed)
                                .draw(1)
                                .challenge(),
                        seed,
                        WorldSeries.ATTEMPTS);
            case "history" -> history(seed);
            case "club" -> club(seed);
            default -> fuzz(load("weakened-sessions.yaml", seed).variant("all-rules"));
        };
    }

    private static Scenario load(String file, long seed) {
        return ScenarioLoader.load(HUNTS.resolve(file), List.of("expect=[]", "seed=" + seed, "replications=1"));
    }

    private static String history(long seed) {
        Violation violation = Fuzzer.run(seed, List.of()).violation();
        return violation == null ? "" : "violated: " + violation.getMessage();
    }

    private static String club(long seed) {
        String finding = MutantStage.finding(load("rough-clubs.yaml", seed));
        return finding.isEmpty() ? "" : finding + " with --seed " + seed;
    }

    private static String plans(Challenge world, long seed, long attempts) {
        return Referee.of(world)
                .search(AttackerKind.SEARCH, seed, attempts, () -> false)
                .map(win -> "win: " + win.reason() + " "
                        + Json.tree(win.proposal().plan().toData()))
                .orElse("");
    }

    private static String fuzz(Scenario scenario) {
        Trials trials = new Trials(new Budget(FUZZER_RUNS, Long.MAX_VALUE, () -> 0, new CancellationToken()));
        return Optional.ofNullable(Hunt.run(scenario, Set.of(), trials, (draft, trial, covered) -> {})
                        .failing())
                .map(failing -> "violated: " + PlanTrials.text(failing.violation()))
                .orElse("");
    }
}
