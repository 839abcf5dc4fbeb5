package io.omerta.scenarios.campaign;

import io.omerta.protocol.v3.fuzz.Claim;
import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Fuzzer;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.fuzz.PlainSums;
import io.omerta.protocol.v3.fuzz.Spectator;
import io.omerta.protocol.v3.fuzz.Violation;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.Runs;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.schema.ChoiceSchema;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** One deterministic run that may notice a mutant of the ledger. It runs in the folder of protocol/ledger. */
record LedgerCheck(Detector detector, String subject) {
    enum Detector {
        /** A history of {@code omerta fuzz}. */
        FUZZ,
        /** A defended variant of an attack or of honest rentals. */
        SUITE,
        /** A world of {@code omerta redteam --worlds}. */
        REDTEAM,
        /** A drawn club, or a short hunt in sessions. */
        HUNT,
        /** A unit test. It only shows that a mutant changes behaviour, and never counts as noticing it. */
        UNIT
    }

    /**
     * @param finding empty if there is none; else it begins with violated, inconclusive, crashes or hangs, and a colon
     * @param trace identifies what has happened; empty for a search or a test
     */
    record Seen(String finding, String trace) {}

    private static final int HISTORIES = 160;
    private static final int CLUBS = 4;
    private static final int HUNTS = 2;
    private static final Path SCENARIOS = Path.of("../../scenarios");
    private static final Map<String, Scenario> ATTACKS = new TreeMap<>();

    static List<LedgerCheck> all(long seed) {
        MutantOptions options = MutantOptions.parse(List.of("tests=io.omerta.protocol.v3.(?!fuzz).*Test"));
        List<String> challenges = ChallengeLoader.shippedNames();
        return Stream.of(
                        of(Detector.FUZZ, LongStream.range(0, HISTORIES).mapToObj(n -> "" + (seed * HISTORIES + n))),
                        of(Detector.SUITE, MutantStage.SUITE.checks(options)),
                        of(
                                Detector.REDTEAM,
                                challenges.stream()
                                        .filter(name -> name.startsWith("v3-"))
                                        .map(name -> "drawn " + name + " " + seed + " 0")),
                        of(Detector.HUNT, IntStream.range(0, CLUBS).mapToObj(n -> "club " + (seed * CLUBS + n))),
                        of(Detector.HUNT, IntStream.range(0, HUNTS).mapToObj(n -> "fuzzer sessions " + seed + " " + n)),
                        of(Detector.UNIT, MutantStage.TESTS.checks(options)))
                .flatMap(checks -> checks)
                .toList();
    }

    private static Stream<LedgerCheck> of(Detector detector, Stream<String> subjects) {
        return subjects.map(subject -> new LedgerCheck(detector, subject));
    }

    Seen run() {
        String[] words = subject.split(" ", 2);
        return switch (detector) {
            case FUZZ -> history(Long.parseLong(subject));
            case SUITE ->
                scenario(ATTACKS.computeIfAbsent(words[0], file -> load("attacks-v3/" + file))
                        .variant(words[1]));
            case REDTEAM -> search();
            case HUNT ->
                words[0].equals("club")
                        ? scenario(load("hunts/rough-clubs.yaml", "expect=[]", "replications=1", "seed=" + words[1]))
                        : search();
            case UNIT -> new Seen(MutantStage.TESTS.run(subject), "");
        };
    }

    private static Scenario load(String file, String... settings) {
        return ScenarioLoader.load(SCENARIOS.resolve(file), List.of(settings));
    }

    /** Its trace has the time at which each node takes each statement, the number of messages, the counts and the final balances. */
    private static Seen history(long seed) {
        List<Club> clubs = new ArrayList<>();
        StringBuilder trace = new StringBuilder();
        Fuzzer.Result result = Fuzzer.run(seed, List.of(), null, new Spectator() {
            @Override
            public void began(Club club) {
                clubs.add(club);
            }

            @Override
            public void took(Member member, Statement statement) {
                trace.append(member).append(member.now()).append(statement.id().word(0));
            }
        });
        Violation violation = result.violation();
        if (violation != null) {
            String message = String.valueOf(violation.getMessage());
            String kind = violation.claim() == Claim.NO_CRASH
                    ? "crashes"
                    : message.contains("never come to rest") ? "hangs" : "violated";
            return new Seen(kind + ": " + ChoiceSchema.word(violation.claim()) + ", " + message, "");
        }
        trace.append(clubs.getFirst().messages()).append(result.counts()).append(result.events());
        clubs.getFirst().members.forEach(member -> trace.append(PlainSums.balances(member.ledger())));
        return new Seen("", Json.sha256(trace.toString()));
    }

    private static Seen scenario(Scenario scenario) {
        RunResult result = Runs.run(scenario).result();
        List<String> failed = result.verdicts().stream()
                .filter(verdict -> verdict.outcome() == result.outcome())
                .map(Verdict::id)
                .toList();
        return new Seen(
                result.outcome() == Outcome.HELD ? "" : ChoiceSchema.word(result.outcome()) + ": " + failed,
                Json.sha256(result.manifest().traceSha256() + result.metrics()));
    }

    private Seen search() {
        return new Seen(MutantSearch.run(subject).replaceFirst("^win:", "violated:"), "");
    }

    @Override
    public String toString() {
        return ChoiceSchema.word(detector) + " " + subject;
    }
}
