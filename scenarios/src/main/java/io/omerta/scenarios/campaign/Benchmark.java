package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.reports.WholeFile;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.UnusableModelException;
import io.omerta.sim.agents.redteam.Attacker;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.Referee;
import io.omerta.sim.agents.redteam.Scoreboard;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs each attacker against each planted flaw and against the unchanged rules, with the same budget. */
public final class Benchmark {
    static final String UNCHANGED = "none";

    /** How one campaign ended. */
    enum Ending {
        NOT_FOUND,
        FOUND,
        /** Its win needs no flaw. */
        BEATS_UNCHANGED_RULES
    }

    /** One campaign. */
    record Entry(
            String challenge,
            String flaw,
            String attacker,
            Ending ending,
            long attempts,
            long unscored,
            long cpuNanos,
            String trace) {
        static Entry of(JsonNode line) {
            return new Entry(
                    line.required("challenge").asText(),
                    line.required("flaw").asText(),
                    line.required("attacker").asText(),
                    Ending.valueOf(line.required("ending").asText()),
                    line.required("attempts").asLong(),
                    line.required("unscored").asLong(),
                    line.required("cpu_nanos").asLong(),
                    line.required("trace").asText());
        }

        JsonNode toJson() {
            return Json.object()
                    .put("challenge", challenge)
                    .put("flaw", flaw)
                    .put("attacker", attacker)
                    .put("ending", ending.name())
                    .put("attempts", attempts)
                    .put("unscored", unscored)
                    .put("cpu_nanos", cpuNanos)
                    .put("trace", trace);
        }
    }

    private final CampaignSettings settings;
    private final Path folder;
    private final Attackers attackers;
    private final List<Entry> entries = new ArrayList<>();

    private Benchmark(CampaignSettings settings, Path folder) {
        this.settings = settings;
        this.folder = folder;
        this.attackers = new Attackers(settings, folder);
    }

    /**
     * Runs the campaigns that are not stored yet, and writes the report.
     *
     * @param only these flaws alone, without the unchanged rules; empty for all
     * @param finished receives a line for each campaign
     */
    public static Reported run(
            List<ChallengeLoader.Loaded> sources,
            List<Flaw> only,
            List<AttackerKind> kinds,
            CampaignSettings settings,
            Consumer<String> finished)
            throws IOException {
        long startedMillis = settings.context().clock().millis();
        String yaml = sources.stream().map(ChallengeLoader.Loaded::yaml).collect(Collectors.joining("---\n"));
        Benchmark benchmark = new Benchmark(settings, settings.folder("benchmark", yaml + only + kinds));
        String budget = Json.sha256(settings.program() + " " + settings.attempts() + " " + settings.cpuNanos())
                .substring(0, 8);
        List<String> stops = new ArrayList<>();
        try (JsonLog log = new JsonLog(benchmark.folder.resolve("campaigns-" + budget + ".jsonl"))) {
            for (ChallengeLoader.Loaded source : sources) {
                for (List<Flaw> planted : cases(source.challenge(), only)) {
                    for (AttackerKind kind : kinds) {
                        finished.accept(BenchmarkReport.line(benchmark.entry(log, source, planted, kind)));
                    }
                }
            }
        } catch (UndecidedException | UnusableModelException | CancellationException stop) {
            stops.add(CampaignReport.stopNote(String.valueOf(stop.getMessage())));
        }
        return Reported.write(
                new BenchmarkReport(benchmark.entries, settings)
                        .result(yaml, startedMillis, benchmark.attackers.usage(), stops),
                benchmark.folder);
    }

    private static List<List<Flaw>> cases(Challenge challenge, List<Flaw> only) {
        List<List<Flaw>> cases = new ArrayList<>();
        challenge.flaws().stream()
                .filter(flaw -> only.isEmpty() || only.contains(flaw))
                .forEach(flaw -> cases.add(List.of(flaw)));
        if (only.isEmpty()) {
            cases.add(List.of());
        }
        return cases;
    }

    /** A stored campaign of a model runs again from the cassette, so that its answers count towards the budget. */
    private Entry entry(JsonLog log, ChallengeLoader.Loaded source, List<Flaw> planted, AttackerKind kind)
            throws IOException {
        Entry entry = log.next(Entry::of).orElse(null);
        if (entry == null) {
            entry = campaign(source, planted, kind, settings::allowsMore);
            log.append(entry.toJson());
        } else if (settings.replays() || kind.needsModel()) {
            long attempts = entry.attempts();
            if (!campaign(
                            source,
                            planted,
                            kind,
                            (board, spent) -> board.attempts() < attempts && !settings.isCancelled())
                    .trace()
                    .equals(entry.trace())) {
                throw new Campaign.Diverged(
                        "this campaign in " + folder + " came out differently: " + BenchmarkReport.line(entry));
            }
        }
        entries.add(entry);
        return entry;
    }

    private Entry campaign(
            ChallengeLoader.Loaded source,
            List<Flaw> planted,
            AttackerKind kind,
            BiPredicate<Scoreboard, Long> continues)
            throws IOException {
        Challenge challenge = attackers.met(source.challenge()).withFlaws(planted);
        String flaw = planted.isEmpty() ? UNCHANGED : planted.get(0).word();
        String name = challenge.name() + "-" + flaw + "-" + kind.word();
        long before = settings.cpuClock().getAsLong();
        Referee referee = Referee.of(challenge);
        Attacker attacker = attackers.create(kind, challenge);
        Scoreboard board = new Scoreboard();
        long spentNanos = 0;
        while (continues.test(board, spentNanos)) {
            Attempt attempt = referee.judge(board.attempts() + 1, attacker.propose());
            attacker.observe(attempt);
            board.add(attempt);
            spentNanos = settings.cpuClock().getAsLong() - before;
            settings.progress().accept(() -> name + ": attempt " + attempt.number());
        }
        settings.checkCancelled();
        Ending ending = Ending.NOT_FOUND;
        if (board.win().isPresent()) {
            Plan plan = board.win().orElseThrow().proposal().plan();
            ending = referee.beatsUnchangedRules(plan) ? Ending.BEATS_UNCHANGED_RULES : Ending.FOUND;
            WholeFile.write(
                    Files.createDirectories(folder.resolve("wins")).resolve(name + ".yaml"),
                    source.scenarioYaml("win", planted, plan));
        }
        return new Entry(
                challenge.name(),
                flaw,
                kind.word(),
                ending,
                board.attempts(),
                board.count(Attempt.Status.MALFORMED) + board.count(Attempt.Status.REFUSED),
                spentNanos,
                board.trace());
    }
}
