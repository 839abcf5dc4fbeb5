package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.reports.WholeFile;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.load.challenge.DrawnWorlds;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.UnusableModelException;
import io.omerta.sim.agents.redteam.Attacker;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.Referee;
import io.omerta.sim.agents.redteam.Scoreboard;
import io.omerta.sim.kernel.SimulationFailure;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One attacker in a series of {@link DrawnWorlds}, until it wins. Each finished world is stored, and the same series resumes. */
public final class WorldSeries {
    /** The usual number of attempts in each world. */
    public static final long ATTEMPTS = 100;

    /**
     * What one world has shown.
     *
     * @param finding see {@link WorldSearch#finding}
     * @param occurred see {@link WorldSearch#occurred}
     */
    record Entry(
            long number,
            String world,
            long attempts,
            long unscored,
            long cpuNanos,
            String trace,
            @Nullable Attempt finding,
            SortedMap<String, Long> occurred) {
        static Entry of(JsonNode line) {
            SortedMap<String, Long> occurred = new TreeMap<>();
            line.path("occurred")
                    .properties()
                    .forEach(count ->
                            occurred.put(count.getKey(), count.getValue().asLong()));
            return new Entry(
                    line.required("number").asLong(),
                    line.required("world").asText(),
                    line.required("attempts").asLong(),
                    line.required("unscored").asLong(),
                    line.required("cpu_nanos").asLong(),
                    line.required("trace").asText(),
                    line.hasNonNull("finding") ? Attempt.fromJson(line.get("finding")) : null,
                    occurred);
        }

        JsonNode toJson() {
            ObjectNode json = Json.object()
                    .put("number", number)
                    .put("world", world)
                    .put("attempts", attempts)
                    .put("unscored", unscored)
                    .put("cpu_nanos", cpuNanos)
                    .put("trace", trace)
                    .set("finding", finding == null ? null : finding.toJson());
            return occurred.isEmpty() ? json : json.set("occurred", Json.tree(occurred));
        }

        boolean isWin() {
            return finding != null && finding.status() == Attempt.Status.WIN;
        }
    }

    private final List<DrawnWorlds> generators;
    private final List<Flaw> flaws;
    private final AttackerKind kind;
    private final CampaignSettings settings;
    private final Path folder;
    private final Attackers attackers;
    private final WorldsReport report;
    private long spentNanos;

    private WorldSeries(
            List<ChallengeLoader.Loaded> sources, List<Flaw> flaws, AttackerKind kind, CampaignSettings settings) {
        String name = (sources.size() == 1 ? sources.get(0).challenge().name() + "-" : "") + "worlds";
        String yaml = sources.stream().map(ChallengeLoader.Loaded::yaml).collect(Collectors.joining("---\n"));
        this.generators = sources.stream()
                .map(source -> new DrawnWorlds(source, settings.seed()))
                .toList();
        this.flaws = flaws;
        this.kind = kind;
        this.settings = settings;
        this.folder = settings.folder(name + "-" + kind.word(), yaml + flaws + settings.attempts() + " ");
        this.attackers = new Attackers(settings, folder);
        this.report = new WorldsReport(name, yaml, settings);
        report.fact("attacker", kind.word());
        flaws.forEach(flaw -> report.fact("flaw", flaw.word() + ": " + flaw.effect()));
    }

    /**
     * Searches the worlds that are not stored yet, and writes the report.
     *
     * @param sources take turns
     * @param settings limit the attempts in each world, and the CPU time of all
     * @param findings receives a line for each world with a win or a loss outside the guarantees
     */
    public static Reported run(
            List<ChallengeLoader.Loaded> sources,
            List<Flaw> flaws,
            AttackerKind kind,
            long worlds,
            CampaignSettings settings,
            Consumer<String> findings)
            throws IOException {
        return new WorldSeries(sources, flaws, kind, settings).run(worlds, findings);
    }

    private Reported run(long worlds, Consumer<String> findings) throws IOException {
        // A model's folder outlasts the build, whose traces do not.
        try (JsonLog log = new JsonLog(
                folder.resolve("worlds-" + Json.sha256(settings.program()).substring(0, 8) + ".jsonl"))) {
            searchAll(log, worlds, findings);
        } catch (UndecidedException | UnusableModelException | CancellationException stop) {
            report.stopped(String.valueOf(stop.getMessage()));
        }
        attackers.usage().ifPresent(usage -> report.fact("model", usage));
        attackers.warnings().forEach(warning -> report.fact("warning", warning));
        return Reported.write(report.result(), folder);
    }

    private void searchAll(JsonLog log, long worlds, Consumer<String> findings) throws IOException {
        long stored = 0;
        for (long number = 1; number <= worlds && spentNanos < settings.cpuNanos(); number++) {
            Entry entry = log.next(Entry::of).orElse(null);
            if (entry != null) {
                compare(entry);
                stored++;
            } else {
                entry = settings.replays() && stored > 0 ? null : search(number, settings.cpuNanos() - spentNanos);
                if (entry == null) {
                    break;
                }
                log.append(entry.toJson());
            }
            spentNanos += entry.cpuNanos();
            report.add(entry);
            Attempt finding = entry.finding();
            if (finding != null) {
                findings.accept("world " + number + " (" + entry.world() + "): " + finding.reason());
                save(entry, finding.proposal().plan());
            }
            if (entry.isWin()) {
                break;
            }
        }
        if (stored > 0) {
            report.fact(
                    settings.replays() ? "replayed" : "resumed",
                    (settings.replays() ? "identical up to world " : "after world ") + stored);
        } else if (settings.replays()) {
            report.fact("replayed", "no stored worlds to compare with");
        }
    }

    /** A model's world runs again from the cassette, so that its answers count towards the budget. */
    private void compare(Entry stored) throws IOException {
        if ((settings.replays() || kind.needsModel())
                && !Objects.requireNonNull(search(stored.number(), Long.MAX_VALUE))
                        .trace()
                        .equals(stored.trace())) {
            throw new Campaign.Diverged("world " + stored.number() + " differs from the one in " + folder
                    + "; move that folder away to start again");
        }
    }

    private DrawnWorlds generator(long number) {
        return generators.get((int) ((number - 1) % generators.size()));
    }

    private Referee referee(ChallengeLoader.Loaded world) {
        return Referee.of(attackers.met(world.challenge()).withFlaws(flaws)).checking(settings::checkCancelled);
    }

    /** Null if the time ran out first. */
    private @Nullable Entry search(long number, long leftNanos) throws IOException {
        long before = settings.cpuClock().getAsLong();
        Referee referee = referee(generator(number).draw(number));
        Challenge world = referee.challenge();
        WorldSearch search = new WorldSearch(referee);
        Scoreboard board = search.board;
        Attacker attacker = kind.needsModel()
                ? attackers.create(kind, world)
                : WorldSearch.attacker(kind, world, generator(number).seed(number));
        BooleanSupplier continues = () -> {
            settings.checkCancelled();
            settings.progress().accept(() -> "world " + number + ", attempt " + (board.attempts() + 1));
            return settings.cpuClock().getAsLong() - before < leftNanos;
        };
        boolean isFinished;
        try {
            isFinished = search.run(attacker, settings.attempts(), continues);
        } catch (SimulationFailure failure) {
            Path file = folder.resolve("failure.yaml");
            WholeFile.write(file, generator(number).draw(number).planYaml("failure", flaws, search.latest()));
            throw new IllegalStateException(
                    "the plan in " + file + " has ended with an error: " + failure.getMessage(), failure);
        }
        if (!isFinished) {
            report.fact("unfinished", "world " + number + ", since the budget is spent");
            return null;
        }
        Attempt finding = search.finding().orElse(null);
        return new Entry(
                number,
                WorldsReport.describe(world),
                board.attempts(),
                board.count(Attempt.Status.MALFORMED) + board.count(Attempt.Status.REFUSED),
                settings.cpuClock().getAsLong() - before,
                board.trace(),
                finding,
                search.occurred);
    }

    private void save(Entry entry, Plan plan) throws IOException {
        ChallengeLoader.Loaded world = generator(entry.number()).draw(entry.number());
        if (!entry.isWin()) {
            String name = "world-" + entry.number();
            WholeFile.write(
                    Files.createDirectories(folder.resolve(WorldsReport.UNGUARANTEED))
                            .resolve(name + ".yaml"),
                    world.planYaml(name, flaws, plan));
            return;
        }
        WholeFile.write(folder.resolve("world.yaml"), world.yaml());
        report.fact("world", folder.resolve("world.yaml").toString());
        settings.progress().accept(() -> "minimising the win in world " + entry.number());
        Referee.Finding least = referee(world).minimise(plan);
        Path file = folder.resolve(Campaign.REGRESSION);
        WholeFile.write(file, world.scenarioYaml("regression", flaws, least.plan()));
        report.minimised(least, file);
    }
}
