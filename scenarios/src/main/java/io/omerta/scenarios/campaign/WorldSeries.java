package io.omerta.scenarios.campaign;

import io.omerta.reports.WholeFile;
import io.omerta.scenarios.hunt.DeclaredWorlds;
import io.omerta.scenarios.load.Adversary;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.load.challenge.DrawnWorlds;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Units;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One attacker in one drawn world after another, until it wins. All share the limits for CPU time and for a model. */
public final class WorldSeries {
    /** The usual number of attempts in each world. */
    public static final long ATTEMPTS = 100;

    /** The folder of scenarios for losses outside the guarantees. */
    private static final String UNGUARANTEED = "not-guaranteed";

    /** Where worlds share the limits, there are no more than get so many attempts each. The first of those is no attack. */
    private static final int ATTEMPTS_MIN = 10;

    private final Campaign campaign;
    private final AttackerKind kind;
    private final CampaignSettings settings;
    private long number;
    private boolean isWon;

    private WorldSeries(Campaign campaign, AttackerKind kind, CampaignSettings settings) {
        this.campaign = campaign;
        this.kind = kind;
        this.settings = settings;
    }

    /**
     * In {@link DrawnWorlds}.
     *
     * @param sources take turns
     * @param lines receives each world with a loss outside the guarantees
     */
    public static Reported ofChallenges(
            List<ChallengeLoader.Loaded> sources,
            List<Flaw> flaws,
            AttackerKind kind,
            long worlds,
            CampaignSettings settings,
            Consumer<String> lines)
            throws IOException {
        String name = (sources.size() == 1 ? sources.getFirst().challenge().name() + "-" : "") + "worlds";
        Target.Heading heading = ChallengeTarget.heading(
                name,
                "Attacks in drawn worlds",
                "Each world has the size and the hours of a drawn club. The attacker keeps the means of its challenge.",
                sources,
                flaws,
                "");
        Path folder = settings.folder(name + "-" + kind.word(), heading.yaml() + flaws + settings.attempts() + " ");
        WorldSeries series = new WorldSeries(new Campaign(heading, kind.word(), folder, settings), kind, settings);
        List<DrawnWorlds> generators = sources.stream()
                .map(source -> new DrawnWorlds(source, settings.seed()))
                .toList();
        LongSummaryStatistics losses = new LongSummaryStatistics();
        for (long number = 1; number <= worlds && series.continues(); number++) {
            DrawnWorlds generator = generators.get((int) ((number - 1) % generators.size()));
            ChallengeLoader.Loaded world = generator.draw(number);
            Challenge drawn = world.challenge();
            Round round = series.attack(
                    drawn.name() + ", " + drawn.world().nodes() + " nodes, "
                            + Units.duration(drawn.means().horizonSeconds()),
                    ChallengeTarget.of(world, flaws).metIn(settings),
                    kind.needsModel() ? settings.seed() : generator.seed(number),
                    settings.attempts(),
                    settings.cpuNanos());
            Attempt loss = round.board.unguaranteed().orElse(null);
            if (series.isWon) {
                WholeFile.write(folder.resolve("world.yaml"), world.yaml());
                series.campaign.report.fact(
                        "world", folder.resolve("world.yaml").toString());
            } else if (loss != null) {
                lines.accept(round.world.title() + ": " + loss.reason());
                losses.accept(Objects.requireNonNull(loss.result().loss()).micros());
                WholeFile.write(
                        Files.createDirectories(folder.resolve(UNGUARANTEED)).resolve("world-" + number + ".yaml"),
                        world.planYaml("world-" + number, flaws, loss.proposal().plan()));
            }
        }
        String outside = losses.getCount() == 0
                ? ""
                : " In " + CampaignReport.counted(losses.getCount(), "world") + ", up to "
                        + Units.credits(losses.getMax()) + " were lost outside the guarantees; the folder "
                        + UNGUARANTEED + " has the plans.";
        return series.campaign.finish(series.campaign.report.answer() + outside, List.of());
    }

    /**
     * In the settings that a scenario declares in {@code swarm} and {@code adversary.vary}.
     *
     * @param worlds each of so many gets the limit of attempts; null for the scenario as written and some draws, which share it
     * @param lines receives the result of each world
     */
    public static Reported ofScenario(
            Scenario scenario,
            AttackerKind kind,
            @Nullable Long worlds,
            CampaignSettings settings,
            Consumer<String> lines)
            throws IOException {
        CancellationToken cancellation = settings.context().cancellation();
        ScenarioTarget written = ScenarioTarget.of(scenario, cancellation);
        if (!DeclaredWorlds.exist(scenario)) {
            throw new InvalidInputException("--worlds draws from adversary.vary and swarm, which " + scenario.name()
                    + " lacks; add, for example: adversary: {vary: [{key: network.nodes, values: [3, 5, 7]}]}");
        }
        Path folder = settings.folder(
                scenario.name() + "-" + kind.word() + (worlds == null ? "" : "-worlds"), written.identity());
        WorldSeries series =
                new WorldSeries(new Campaign(written.heading(), kind.word(), folder, settings), kind, settings);
        if (worlds == null) {
            series.share(scenario, lines);
        } else {
            Iterator<Adversary.World> drawn =
                    DeclaredWorlds.draw(scenario, settings.seed(), worlds).iterator();
            while (series.continues() && drawn.hasNext()) {
                series.attack(drawn.next(), settings.attempts(), settings.cpuNanos(), lines);
            }
        }
        return series.campaign.finish();
    }

    /** The scenario as written gets half of the limits, and the other settings share the rest. */
    private void share(Scenario scenario, Consumer<String> lines) throws IOException {
        List<Adversary.World> others =
                DeclaredWorlds.others(scenario, settings.seed()).toList();
        int shares = (int) Math.min(others.size(), settings.attempts() / 2 / ATTEMPTS_MIN);
        long attempts = shares == 0 ? 0 : settings.attempts() / 2;
        long nanos = shares == 0 ? 0 : settings.cpuNanos() / 2;
        attack(
                new Adversary.World("as written", scenario),
                settings.attempts() - attempts,
                settings.cpuNanos() - nanos,
                lines);
        int reached = 0;
        for (; reached < shares && continues(); reached++) {
            attack(
                    others.get(reached),
                    attempts / shares + (reached < attempts % shares ? 1 : 0),
                    nanos / shares,
                    lines);
        }
        if (reached < others.size() && !isWon && !settings.replays() && campaign.admits("")) {
            campaign.report.warn((others.size() - reached) + " of the " + others.size()
                    + " other settings that were drawn had no attempt; raise "
                    + (reached < shares ? "--budget" : "--attempts"));
        }
    }

    private void attack(Adversary.World world, long attempts, long nanos, Consumer<String> lines) throws IOException {
        Round round = attack(
                world.label(),
                ScenarioTarget.of(world.scenario(), settings.context().cancellation()),
                settings.seed(),
                attempts,
                nanos);
        lines.accept(round.world.title() + ": " + round.answer());
    }

    private long leftNanos() {
        return settings.cpuNanos() - campaign.report.spentNanos();
    }

    private boolean continues() {
        return !isWon && leftNanos() > 0 && campaign.admits("world " + (number + 1));
    }

    /** @param nanos its share of the CPU time */
    private Round attack(String label, PlanTarget target, long seed, long attempts, long nanos) throws IOException {
        Proposer proposer = campaign.proposer(target, kind, seed);
        Round round = campaign.run(new Campaign.World(
                "world " + ++number,
                label,
                target,
                made -> {
                    made.share(nanos, ATTEMPTS_MIN);
                    proposer.propose(made);
                    made.tick();
                    // Without a limit of attempts, an only world is meant to end with its time.
                    if (made.spentNanos() >= settings.cpuNanos()
                            && made.board.attempts() < attempts
                            && (nanos < settings.cpuNanos() || attempts < Long.MAX_VALUE)
                            && made.win().isEmpty()) {
                        made.doubt("the whole budget was spent in this one world; raise --budget, or lower --attempts");
                    }
                },
                attempts,
                leftNanos()));
        isWon = round.win().isPresent();
        return round;
    }
}
