package io.omerta.cli.hunt;

import io.omerta.cli.terminal.ProgressLine;
import io.omerta.scenarios.campaign.CampaignSettings;
import io.omerta.scenarios.campaign.Resumption;
import io.omerta.scenarios.campaign.Round;
import io.omerta.scenarios.campaign.Target;
import io.omerta.scenarios.hunt.Budget;
import io.omerta.scenarios.hunt.FaultModel;
import io.omerta.scenarios.hunt.Hunt;
import io.omerta.scenarios.hunt.HuntTries;
import io.omerta.scenarios.hunt.InconclusiveChecks;
import io.omerta.scenarios.hunt.Means;
import io.omerta.scenarios.hunt.Minimiser;
import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.hunt.Trial;
import io.omerta.scenarios.hunt.Trials;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.network.measured.Heading;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A scenario under {@code hunt}. Rules propose its runs, and a finding may lose any part of the scenario, not only of what was added. */
final class HuntTarget implements Target {
    /** A search that runs out of time before so many runs has hardly begun. */
    private static final int RUNS_MIN = 20;

    /** Writes a minimised finding. */
    @FunctionalInterface
    interface Writer {
        /**
         * @param hunted runs that it took to find it
         * @param minimised runs that it took to make it small
         */
        Path write(Failing least, long hunted, long minimised);
    }

    /** @param known properties whose violation is nothing new */
    record Search(FaultModel faults, Set<String> known, boolean isGuided, int threads) {}

    private final Scenario scenario;
    private final Search search;
    private final CampaignSettings settings;
    private final ProgressLine progress;
    private final Writer writer;
    private final String variant;
    private final List<String> doubts = new ArrayList<>();
    private final List<String> warned = new ArrayList<>();
    private Hunt.Result result = Hunt.Result.NONE;
    private Resumption.Done earlier = Resumption.Done.NOTHING;
    private long made;

    /** @param variant its name, or "" */
    HuntTarget(
            String variant,
            Scenario scenario,
            Search search,
            CampaignSettings settings,
            ProgressLine progress,
            Writer writer) {
        this.variant = variant;
        this.scenario = scenario;
        this.search = search;
        this.settings = settings;
        this.progress = progress;
        this.writer = writer;
    }

    @Override
    public Heading heading() {
        return heading(scenario);
    }

    static Heading heading(Scenario scenario) {
        return Heading.of(scenario, List.of(), "no run violates a property");
    }

    @Override
    public boolean mayHaveChanged() {
        return ProgramSpec.mayReadUnlistedFiles(scenario);
    }

    int covered() {
        return Math.max(earlier.covered(), result.covered());
    }

    Hunt.Result result() {
        return result;
    }

    long runs() {
        return made;
    }

    /** @param tries gets a row for each run */
    void hunt(Round round, HuntTries tries) {
        earlier = round.resume();
        if (earlier.runs() > 0) {
            progress.println(
                    (variant.isEmpty() ? "" : variant + ": ") + "resumed after " + FoundFile.runs(earlier.runs()));
            earlier.warnings().forEach(this::warn);
        }
        Budget budget = settings.budget(settings.attempts(), settings.cpuNanos() - earlier.cpuNanos())
                .after(earlier.runs());
        Trials trials = new Trials(budget, search.threads());
        HuntWarnings warnings = new HuntWarnings(tries.file().resolveSibling(""));
        var watcher = new Hunt.Watcher() {
            Trial.@Nullable Violation found;
            boolean hasSeenRun;

            @Override
            public void found(Failing failing) {
                found = failing.violation();
            }

            @Override
            public void tried(ScenarioDraft draft, @Nullable Trial trial, int covered) {
                hasSeenRun = true;
                if (trial != null) {
                    warnings.add(draft, trial.notices());
                }
                tries.add(variant, draft, trial);
                progress.update(
                        () -> "run " + budget.runs() + ", covered " + covered + " transitions and kinds of faults");
                round.add(trial, Stream.ofNullable(found).toList());
            }
        };
        result = search.isGuided()
                ? Hunt.run(scenario, search.known(), search.faults(), trials, watcher)
                : Hunt.runUnguided(scenario, search.known(), search.faults(), trials, watcher);
        made = budget.runs();
        warnings.sentences().forEach(this::warn);
        if (result.failing() != null) {
            progress.println(result.failing().violation().id() + " is violated in run " + made
                    + (variant.isEmpty() ? "" : " of " + variant));
            return;
        }
        boolean hadNothingLeft = earlier.runs() > 0 && made == earlier.runs();
        if (!watcher.hasSeenRun && !hadNothingLeft && !settings.isCancelled()) {
            doubts.add("even the run without an adversary did not finish; raise --budget, or try \"omerta run\"");
        }
        long withoutVerdict = judgeUnfinished(trials.inconclusive(), tries.file());
        // What was resumed had none of these gaps.
        List<String> gaps = new ArrayList<>();
        if (doubts.isEmpty() && earlier.runs() == 0) {
            gaps.addAll(warnings.missedAims(scenario));
            if (gaps.isEmpty()) {
                tooShort(round.spentNanos()).ifPresent(gaps::add);
            }
        }
        if (doubts.isEmpty() && gaps.isEmpty() && result.anyway().isEmpty()) {
            round.settle(earlier.aborted() + result.unjudged(), withoutVerdict, covered(), warned);
        } else if (!settings.isCancelled()) {
            doubts.addAll(gaps);
        }
        doubt().ifPresent(doubt -> progress.println((variant.isEmpty() ? scenario.name() : variant) + ": " + doubt));
    }

    private void warn(String sentence) {
        if (!warned.contains(sentence)) {
            warned.add(sentence);
            progress.println(Warnings.note((variant.isEmpty() ? "" : variant + ": ") + sentence));
        }
    }

    /** Warns of the runs since it was resumed, and returns how many of all have had no verdict. */
    private long judgeUnfinished(List<InconclusiveChecks.Tally> inconclusive, Path tries) {
        long fresh = made - earlier.runs();
        String ofAll = " of " + FoundFile.runs(fresh);
        if (result.unjudged() > 0) {
            warn(result.unjudged() + ofAll
                    + " did not finish, so their violations are unknown: a run is aborted if it grows far longer"
                    + " than the fault-free one, as in a message storm, or if a program's check at the end runs out of time. They are marked inconclusive in "
                    + tries);
        }
        if (result.endless() > 0) {
            warn("in " + result.endless() + ofAll + " a rule kept firing, and was stopped after "
                    + Hunt.RULE_FIRINGS_MAX
                    + " faults; these runs were judged with those faults. --max-faults sets a lower limit");
        }
        long withoutVerdict = result.unjudged();
        for (InconclusiveChecks.Tally tally : inconclusive) {
            if (!search.known().contains(tally.id())) {
                warn(tally.sentence(fresh));
                withoutVerdict = Math.max(withoutVerdict, Math.min(fresh, result.unjudged() + tally.runs()));
            }
        }
        withoutVerdict += earlier.withoutVerdict();
        long all = made + earlier.aborted();
        if (2 * withoutVerdict > all) {
            doubts.add(withoutVerdict + " of " + FoundFile.runs(all) + " had no verdict");
        }
        if (result.unrepeated() > 0) {
            doubts.add(result.unrepeated() + ofAll
                    + " had a violation that the same faults did not cause again when they were written into the"
                    + " scenario (" + result.firstUnrepeated() + "); raise --budget or --runs to look further");
        }
        if (result.unsearched() > 0) {
            doubts.add(result.unsearched()
                    + " of the settings that the scenario declares did not finish even without added faults, and could not be"
                    + " searched; " + tries + " has their values: hunt each with --set");
        }
        return withoutVerdict;
    }

    /** Why a search has not tried its faults, and what would. */
    private Optional<String> tooShort(long nanos) {
        String lack = !result.untried().isEmpty()
                ? (result.unjudged() > 0 ? " had no result with " : " did not try ")
                        + String.join(", ", result.untried())
                : Hunt.injectsFaults(scenario, faults()) && made < Math.clamp(settings.attempts(), 2, RUNS_MIN)
                        ? " cannot have tried the faults"
                        : "";
        return lack.isEmpty()
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "%s%s; a run took %.2f s of CPU time: %s",
                        FoundFile.runs(made),
                        lack,
                        nanos / 1e9 / made,
                        made < settings.attempts() ? "raise --budget, or shorten the scenario" : "raise --runs"));
    }

    /** The options win over the scenario's adversary block. */
    private FaultModel faults() {
        return Means.of(scenario).with(search.faults(), search.known()).faults();
    }

    @Override
    public Optional<String> doubt() {
        return doubts.isEmpty() ? Optional.empty() : Optional.of("inconclusive, because " + String.join("; ", doubts));
    }

    /** An interruption ends the minimising, and the smallest so far is written. */
    @Override
    public Win save(Attempt win, Path folder, CancellationToken cancellation) {
        Budget budget = settings.budget(Long.MAX_VALUE, settings.cpuNanos());
        Failing least = Minimiser.minimise(
                Objects.requireNonNull(result.failing()),
                faults(),
                new Trials(budget),
                less -> progress.update(
                        () -> "minimising: " + FoundFile.size(less) + ", " + FoundFile.runs(budget.runs())));
        return new Win(FoundFile.size(least), writer.write(least, made, budget.runs()), List.of());
    }
}
