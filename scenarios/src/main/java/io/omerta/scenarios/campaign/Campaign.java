package io.omerta.scenarios.campaign;

import io.omerta.reports.RunReport;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.llm.UnusableModelException;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lets proposers attack one world or a series, keeps what they find, and writes the report. The same campaign resumes where it stopped. */
public final class Campaign {
    /** The file of attempts in the folder of a campaign in one world. */
    public static final String LOG = "attempts.jsonl";

    /** The minimised win of a plan in that folder. */
    public static final String REGRESSION = "regression.yaml";

    /** Of a series: a file of attempts for each world. */
    private static final String WORLDS = "worlds";

    /** A stored attempt came out differently. */
    public static final class Diverged extends RuntimeException {
        private static final long serialVersionUID = 1;

        Diverged(String message) {
            super(message);
        }
    }

    /**
     * One part of a campaign.
     *
     * @param name tells it from the others of a series, such as "world 2"; "" for the only one
     * @param label what is special about it, or ""
     * @param attempts the limit, stored attempts included
     * @param cpuNanos the same for CPU time
     */
    public record World(String name, String label, Target target, Proposer proposer, long attempts, long cpuNanos) {
        String title() {
            return label.isEmpty() ? name : name + " (" + label + ")";
        }
    }

    final Path folder;
    final CampaignReport report;
    final Resumption resumption;

    private final CampaignSettings settings;
    private final Attackers attackers;
    private final List<Finding> findings = new ArrayList<>();

    private String resumed = "";

    /** @param attacker in words */
    public Campaign(Target.Heading heading, String attacker, Path folder, CampaignSettings settings)
            throws IOException {
        settings.requireRecorded(folder);
        this.folder = folder;
        this.settings = settings;
        this.attackers = new Attackers(settings, folder);
        this.report = new CampaignReport(heading, attacker, settings);
        this.resumption = new Resumption(folder);
    }

    /** Attacks one target until the attacker wins or a budget is spent. */
    public static Reported run(PlanTarget target, AttackerKind kind, CampaignSettings settings) throws IOException {
        Campaign campaign = against(target, kind.word(), settings);
        return campaign.runOnly(target, campaign.proposer(target, kind, settings.seed()));
    }

    /**
     * Adds one plan from outside to the campaign of such plans.
     *
     * @param feedback receives the attempt
     */
    public static Reported submit(
            PlanTarget target, Proposal proposal, CampaignSettings settings, Consumer<Attempt> feedback)
            throws IOException {
        return against(target, "outside", settings).runOnly(target, Proposer.of(target, proposal, feedback));
    }

    private static Campaign against(PlanTarget target, String attacker, CampaignSettings settings) throws IOException {
        Target.Heading heading = target.heading();
        return new Campaign(
                heading, attacker, settings.folder(heading.name() + "-" + attacker, target.identity()), settings);
    }

    private Reported runOnly(Target target, Proposer proposer) throws IOException {
        run(new World("", "", target, proposer, settings.attempts(), settings.cpuNanos()));
        return finish();
    }

    /** All proposers of a campaign share one cassette and one budget for its model. */
    Proposer proposer(PlanTarget target, AttackerKind kind, long seed) {
        return target.proposer(kind, seed, attackers::model);
    }

    /** Whether a folder is that of a campaign, and so no run. */
    public static boolean isFolder(Path folder) {
        return Stream.of(LOG, WORLDS, Finding.FILE, Resumption.FILE)
                .map(folder::resolve)
                .anyMatch(Files::exists);
    }

    static Path log(Path folder, String world) {
        return world.isEmpty()
                ? folder.resolve(LOG)
                : folder.resolve(WORLDS).resolve(world.replace(' ', '-') + ".jsonl");
    }

    /** Whether an interrupted search goes on. Ask before the first world. */
    public boolean resumes() {
        return !resumption.isEmpty();
    }

    /** Whether a world may follow. A replay ends with the last that is stored. */
    public boolean admits(String world) {
        return !report.isStopped()
                && !settings.isCancelled()
                && !(settings.replays() && !resumed.isEmpty() && Files.notExists(log(folder, world)));
    }

    /** Makes the attempts in a world, and keeps a win as a {@link Finding}. */
    public Round run(World world) throws IOException {
        return run(world, win -> true);
    }

    /** @param isFinding false for a win that was to be expected */
    Round run(World world, Predicate<Attempt> isFinding) throws IOException {
        Round round = new Round(world, this, attackers.promptVersion(), settings);
        try (round) {

            try {
                world.proposer().propose(round);
            } catch (UndecidedException | CancellationException stop) {
                report.stopped(String.valueOf(stop.getMessage()));
            }
            round.tick();

            if (round.stored() > 0) {
                resumed = "attempt " + round.stored() + (world.name().isEmpty() ? "" : " of " + world.name());
            }
            world.target().keep(folder).forEach(row -> report.fact(row.get(0), row.get(1)));
            world.target().doubt().ifPresent(round::doubt);
            Attempt win = round.win().filter(isFinding).orElse(null);
            report.add(round, win != null);
            if (win != null) {
                keep(round, win);
            }
        } catch (UnusableModelException refusal) {
            throw new InvalidInputException(
                    refusal.getMessage() + "; the attempts so far are kept in " + folder, refusal);
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        return round;
    }

    private void keep(Round round, Attempt win) throws IOException {
        String number = findings.isEmpty() ? "" : "-" + (findings.size() + 1);
        Path place = Files.createDirectories(findings.isEmpty() ? folder : folder.resolve("finding" + number));

        try {
            Finding finding = Finding.of(round, win, place, folder.resolve("view-win" + number + ".html"), settings);
            findings.add(finding);
            report.found(finding, folder);
        } catch (CancellationException stop) {
            report.stopped("interrupted before the win was minimised");
        }
    }

    /** So far, in their order. */
    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    /** Writes the report. */
    public Reported finish() throws IOException {
        return finish(report.answer(), report.scoreChart());
    }

    Reported finish(String answer, List<Chart> charts) throws IOException {
        if (settings.replays()) {
            report.fact(
                    "replayed",
                    resumed.isEmpty() ? "no stored attempts to compare with" : "identical up to " + resumed);
        } else if (!resumed.isEmpty()) {
            report.fact("resumed", "after " + resumed);
        }
        if (settings.isCancelled() && !report.isStopped()) {
            report.stopped("interrupted");
        }
        attackers.warnings().forEach(warning -> report.fact("warning", warning));
        attackers.usage().ifPresent(usage -> report.fact("model", usage));
        RunResult result = report.result(answer, charts);
        RunReport.write(result, Files.createDirectories(folder));
        resumption.write(settings.isCancelled() || settings.replays());
        return new Reported(result, folder);
    }
}
