package io.omerta.scenarios.run.execute;

import io.omerta.scenarios.data.RunData;
import io.omerta.scenarios.model.Attack;
import io.omerta.scenarios.model.Attack.Control;
import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.model.PublishedFigure;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.AttackTrial;
import io.omerta.scenarios.run.ReplicationRecord;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.ScenarioRun;
import io.omerta.scenarios.run.chart.Episodes;
import io.omerta.scenarios.run.chart.ModelHighlights;
import io.omerta.scenarios.run.chart.SwarmTable;
import io.omerta.scenarios.run.chart.VariantCharts;
import io.omerta.scenarios.run.chart.VariantDifferences;
import io.omerta.scenarios.run.chart.VariantTables;
import io.omerta.scenarios.run.folder.RunManifest;
import io.omerta.scenarios.run.folder.TraceHash;
import io.omerta.scenarios.run.model.CoverageTable;
import io.omerta.scenarios.run.model.RunNotices;
import io.omerta.scenarios.run.model.RunSetup;
import io.omerta.scenarios.run.verdict.AttackJudgement;
import io.omerta.scenarios.run.verdict.AttackTables;
import io.omerta.scenarios.run.verdict.EvidenceBadge;
import io.omerta.scenarios.run.verdict.ExpectationVerdict;
import io.omerta.scenarios.run.verdict.FigureChecks;
import io.omerta.scenarios.run.verdict.MissedPrecision;
import io.omerta.scenarios.run.verdict.ReplicationVerdicts;
import io.omerta.scenarios.run.verdict.Validity;
import io.omerta.scenarios.run.warning.EarlyEnds;
import io.omerta.scenarios.run.warning.EqualVariants;
import io.omerta.scenarios.run.warning.UnheardModels;
import io.omerta.scenarios.run.warning.UnknownLeads;
import io.omerta.scenarios.run.warning.UnusedFaults;
import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.agents.policy.RecordedDecision;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.record.Warning;
import io.omerta.sim.study.Coverage;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.Study;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts together what is reported of a run from what its replications have found. */
public final class OutcomeAssembly {
    private final Scenario scenario;
    private final RunContext context;
    private final long startedMillis;
    private final List<Part> parts;
    private final boolean complete;
    private final List<AttackTrial> attacks = new ArrayList<>();

    /**
     * One variant's scenario with what was found.
     *
     * @param findings in the order of their replications, some of which an interruption may have left out
     */
    public record Part(
            String variant, Scenario scenario, List<ReplicationFindings> findings, List<RecordedDecision> decisions) {}

    private OutcomeAssembly(
            Scenario scenario, RunContext context, long startedMillis, List<Part> parts, boolean complete) {
        this.scenario = scenario;
        this.context = context;
        this.startedMillis = startedMillis;
        this.parts = parts;
        this.complete = complete;
    }

    /** @param complete whether no replication was left out */
    public static RunOutcome of(
            Scenario scenario, RunContext context, long startedMillis, List<Part> parts, boolean complete) {
        return new OutcomeAssembly(scenario, context, startedMillis, parts, complete).outcome(true);
    }

    /** The same without the setup and the highlights, which cost as much as a short run. */
    public static RunOutcome withoutReport(
            Scenario scenario, RunContext context, long startedMillis, List<Part> parts, boolean complete) {
        return new OutcomeAssembly(scenario, context, startedMillis, parts, complete).outcome(false);
    }

    /** What its replications noticed of a variant, beyond what was known before the run. */
    private static List<Warning> noticed(Part part, Study study, List<Warning> known) {
        List<String> undone =
                part.findings().stream().map(ReplicationFindings::undone).toList();
        List<Warning> all = new ArrayList<>(UnusedFaults.of(part.scenario(), study));
        all.addAll(EarlyEnds.of(part.scenario(), undone));
        all.addAll(UnheardModels.of(part.scenario(), study));
        all.addAll(MissedPrecision.of(part.scenario(), part.findings()));
        all.addAll(new RunNotices(part.scenario(), part.findings()).warnings(known));
        return all;
    }

    /**
     * Those that are shown.
     *
     * @param omitted takes those that are only counted, by variant
     */
    private List<Warning> warnings(
            Map<String, List<Warning>> known, Map<String, List<Warning>> noticed, Map<String, List<Warning>> omitted) {
        List<Warning> warnings = new ArrayList<>(Warnings.once(known, "variants"));
        warnings.removeIf(Validity::isVerdict);
        Map<String, List<Warning>> shown = new LinkedHashMap<>();
        noticed.forEach((variant, all) -> {
            List<Warning> own =
                    all.stream().filter(each -> !Validity.isVerdict(each)).toList();
            shown.put(variant, Warnings.shown(own, " similar warnings omitted"));
            omitted.put(variant, Warnings.omitted(own));
        });
        warnings.addAll(Warnings.once(shown, "variants"));
        if (scenario.attack() == null) { // attacks are meant to fail alike, and their controls must differ
            warnings.addAll(EqualVariants.warnings(findingsByVariant()));
        }
        return warnings;
    }

    private List<Table> setup() {
        Map<String, Map<String, String>> lines = new LinkedHashMap<>();
        parts.forEach(part -> lines.put(
                part.variant(), RunSetup.of(part.scenario(), new RunNotices(part.scenario(), part.findings()))));
        return RunSetup.table(lines, "variants");
    }

    private RunOutcome outcome(boolean isReported) {
        List<Verdict> verdicts = new ArrayList<>();
        List<Metric> metrics = new ArrayList<>();
        List<ReplicationRecord> traces = new ArrayList<>();
        VariantCharts charts = new VariantCharts(parts.size());
        Set<String> badges = new LinkedHashSet<>();
        Map<String, Map<String, Metric>> byVariant = new LinkedHashMap<>();
        Map<String, Scenario> scenarios = new LinkedHashMap<>();
        Coverage coverage = Coverage.NONE;
        Map<String, List<Warning>> known = UnusedSettings.byVariant(scenario);
        Map<String, List<Warning>> noticed = new LinkedHashMap<>();
        for (Part part : parts) {
            Study study = new Study(part.findings(), part.scenario().confidence());
            coverage = coverage.plus(study.coverage());
            EvidenceBadge badge = EvidenceBadge.of(part.scenario());
            badges.addAll(badge.notes());
            scenarios.put(part.variant(), part.scenario());
            List<Metric> own = study.metrics().stream().map(badge::on).toList();
            byVariant.put(part.variant(), byName(own));
            List<Warning> doubts = new ArrayList<>(Objects.requireNonNull(known.get(part.variant())));
            List<Warning> during = noticed(part, study, doubts);
            noticed.put(part.variant(), during);
            doubts.addAll(during);
            verdicts.addAll(verdicts(part, study, own, Validity.verdicts(doubts)));
            own.forEach(metric -> metrics.add(named(part.variant(), metric)));
            charts.add(part.variant(), study.charts().stream().map(badge::on).toList());
            part.scenario().report().charts().forEach(recipe -> charts.add(part.variant(), recipe.charts(study)));
            for (ReplicationFindings findings : part.findings()) {
                traces.add(new ReplicationRecord(part.variant(), findings.trace(), findings.marks()));
            }
        }

        FigureChecks figures = new FigureChecks();
        Map<String, Map<String, Metric>> paired = complete ? byVariant : beforeGaps();
        verdicts.addAll(verdicts(figures, byVariant, paired));
        List<Table> tables = new ArrayList<>();
        if (scenario.attack() != null) {
            tables.add(AttackTables.of(scenario.attack(), attacks));
        }
        tables.addAll(figures.tables());
        if (scenario.comparison() != null) {
            tables.addAll(VariantDifferences.of(scenario.comparison(), paired, scenario.confidence()));
        }
        tables.addAll(VariantTables.of(scenario, metrics));
        coverage = coverage.plus(attackCoverage());
        for (Part part : parts) {
            tables.addAll(ReplicationVerdicts.tables(part.variant(), part.scenario(), part.findings(), replay(part)));
            if (part.scenario().swarm() != null) {
                tables.add(SwarmTable.of(part.scenario().swarm(), part.variant(), part.findings()));
            }
        }
        if (isReported) {
            tables.addAll(CoverageTable.of(coverage));
            tables.addAll(setup());
            tables.addAll(RunSetup.settings(scenario, scenarios, ""));
        }
        List<String> notes = new ArrayList<>(scenario.report().notes());
        parts.forEach(part -> part.scenario().report().notes().stream()
                .filter(note -> !scenario.report().notes().contains(note))
                .forEach(note -> notes.add(part.variant() + ": " + note)));
        notes.addAll(charts.notes());
        Map<String, List<Warning>> omitted = new LinkedHashMap<>();
        List<Warning> warnings = warnings(known, noticed, omitted);
        List<Chart> drawn = charts.all();
        warnings.addAll(unknownLeads(byVariant, drawn, tables));
        return new RunOutcome(
                new RunResult(
                                scenario.name(),
                                scenario.title(),
                                introduction(badges),
                                complete ? Completion.COMPLETE : Completion.INTERRUPTED,
                                manifest(traces),
                                scenario.resolvedYaml(),
                                verdicts,
                                metrics,
                                tables,
                                drawn,
                                Warnings.notes(notes, warnings),
                                isReported
                                        ? ModelHighlights.added(
                                                highlights(verdicts), findingsByVariant(), metrics, verdicts)
                                        : Highlights.NONE,
                                warnings)
                        .withUnnoted(Warnings.once(omitted, "variants")),
                traces,
                attacks,
                decisionsByVariant(),
                coverage,
                RunData.of(scenario, metrics, findingsByVariant()));
    }

    /** The metrics of each variant up to the first replication that it lacks: after that, equal places have different seeds. */
    private Map<String, Map<String, Metric>> beforeGaps() {
        Map<String, Map<String, Metric>> byVariant = new LinkedHashMap<>();
        for (Part part : parts) {
            List<ReplicationFindings> findings = part.findings();
            int count = 0;
            while (count < findings.size() && findings.get(count).trace().index() == count) {
                count++;
            }
            Study study = new Study(findings.subList(0, count), part.scenario().confidence());
            byVariant.put(part.variant(), byName(study.metrics()));
        }
        return byVariant;
    }

    private List<Warning> unknownLeads(
            Map<String, Map<String, Metric>> byVariant, List<Chart> charts, List<Table> tables) {
        Set<String> measured = new LinkedHashSet<>();
        byVariant.values().forEach(own -> measured.addAll(own.keySet()));
        List<String> shown = Stream.concat(
                        charts.stream().map(Chart::id), tables.stream().map(Table::id))
                .toList();
        return UnknownLeads.of(scenario.report().lead(), measured, shown);
    }

    /** What the reader should see first, and when something was different from the rest of the run. */
    private Highlights highlights(List<Verdict> verdicts) {
        Map<String, Scenario> scenarios = new LinkedHashMap<>();
        parts.forEach(part -> scenarios.put(part.variant(), part.scenario()));
        List<String> lead = new ArrayList<>(scenario.report().lead());
        if (scenario.attack() != null) {
            lead.add(AttackTables.TABLE);
        }
        // Whatever else went wrong is the answer, unless the attack itself did.
        boolean told = attacks.stream().anyMatch(trial -> trial.outcome() == Outcome.VIOLATED)
                || verdicts.stream().noneMatch(verdict -> verdict.outcome() == Outcome.VIOLATED);
        return new Highlights(told ? AttackTables.answer(attacks) : "", lead, Episodes.of(scenarios));
    }

    private Map<String, List<ReplicationFindings>> findingsByVariant() {
        Map<String, List<ReplicationFindings>> findings = new LinkedHashMap<>();
        parts.forEach(part -> findings.put(part.variant(), part.findings()));
        return findings;
    }

    private Coverage attackCoverage() {
        Attack attack = scenario.attack();
        if (attack == null) {
            return Coverage.NONE;
        }
        Map<String, Long> counts = new LinkedHashMap<>();
        attacks.forEach(trial ->
                trial.happened().forEach((claim, count) -> counts.merge(attack.id() + " " + claim, count, Long::sum)));
        return new Coverage(Map.of(CoverageTable.ATTACKS, counts));
    }

    private Map<String, List<RecordedDecision>> decisionsByVariant() {
        Map<String, List<RecordedDecision>> decisions = new LinkedHashMap<>();
        parts.forEach(part -> decisions.put(part.variant(), part.decisions()));
        return decisions;
    }

    /** What figures rest on is said before any of them is shown. */
    private String introduction(Set<String> badges) {
        List<String> paragraphs = new ArrayList<>(List.of(scenario.description().stripTrailing()));
        paragraphs.addAll(badges);
        return badges.isEmpty() ? scenario.description() : String.join("\n\n", paragraphs);
    }

    private LongFunction<String> replay(Part part) {
        return seed -> context.command().takenBy(part.variant(), scenario).ofReplication(part.variant(), seed);
    }

    private List<Verdict> verdicts(Part part, Study study, List<Metric> metrics, List<Verdict> unmet) {
        LongFunction<String> replay = replay(part);
        List<Verdict> verdicts = new ArrayList<>(study.verdicts(replay));
        verdicts.replaceAll(verdict -> ReplicationVerdicts.required(verdict, part.scenario(), part.findings(), replay));
        List<Verdict> ofPlugins = PluginCheck.of(part.scenario(), part.findings());
        ofPlugins.forEach(own -> verdicts.removeIf(verdict -> verdict.id().equals(own.id())));
        verdicts.addAll(ofPlugins);
        ExpectationVerdict expectations = new ExpectationVerdict(
                byName(metrics),
                part.findings().stream().map(ReplicationFindings::trace).toList(),
                replay,
                part.scenario().confidence());
        if (!part.findings().isEmpty()) {
            Attack attack = part.scenario().attack();
            if (attack != null) {
                AttackTrial trial = attack(attack, part, verdicts, unmet, expectations, replay);
                attacks.add(trial);
                // A built-in property that judged nothing matters only where the attack relies on it.
                verdicts.removeIf(verdict -> verdict.outcome() == Outcome.INCONCLUSIVE
                        && !ofPlugins.contains(verdict)
                        && (trial.isControl()
                                || attack.resisted().stream()
                                        .noneMatch(claim -> claim.id().equals(verdict.id()))));
                // A variant without a defence may break what the defence is there for.
                verdicts.removeIf(verdict ->
                        trial.isControl() && verdict.outcome() == Outcome.VIOLATED && !ofPlugins.contains(verdict));
                verdicts.addAll(trial.verdicts());
            } else {
                verdicts.addAll(unmet);
            }
            for (Expectation expectation : part.scenario().expectations()) {
                verdicts.add(expectations.of(expectation));
            }
        }
        return verdicts.stream().map(verdict -> named(part.variant(), verdict)).toList();
    }

    private static AttackTrial attack(
            Attack attack,
            Part part,
            List<Verdict> properties,
            List<Verdict> unmet,
            ExpectationVerdict expectations,
            LongFunction<String> replay) {
        // The scenario of a variant knows one control at most: itself.
        Control control = attack.controls().isEmpty() ? null : attack.controls().get(0);
        return new AttackJudgement(
                        attack,
                        part.findings(),
                        properties,
                        expectations,
                        replay,
                        part.scenario().confidence())
                .of(part.variant(), control, unmet);
    }

    /** Each variant is put beside the figures as it has them itself; those of one id stand together. */
    private List<Verdict> verdicts(
            FigureChecks checks, Map<String, Map<String, Metric>> byVariant, Map<String, Map<String, Metric>> paired) {
        Map<String, List<Measured>> byId = new LinkedHashMap<>();
        for (PublishedFigure figure : scenario.figures()) {
            List<Measured> measured = byId.computeIfAbsent(figure.id(), any -> new ArrayList<>());
            Metric difference = figure.less() == null ? null : difference(figure, paired);
            if (difference != null) {
                measured.add(new Measured(figure, figure.variant() + " less " + figure.less(), difference));
            }
        }
        for (Part part : parts) {
            for (PublishedFigure figure : part.scenario().figures()) {
                Metric metric = byVariant.getOrDefault(part.variant(), Map.of()).get(figure.metric());
                if (metric != null && figure.less() == null) {
                    byId.computeIfAbsent(figure.id(), any -> new ArrayList<>())
                            .add(new Measured(figure, part.variant(), metric));
                }
            }
        }
        List<Verdict> verdicts = new ArrayList<>();
        for (List<Measured> ofOneId : byId.values()) {
            ofOneId.forEach(
                    each -> verdicts.add(named(each.variant(), checks.add(each.figure(), each.variant(), each.by()))));
        }
        return verdicts;
    }

    private record Measured(PublishedFigure figure, String variant, Metric by) {}

    /** What a figure that is a difference is measured by; null if not both variants were run. */
    private @Nullable Metric difference(PublishedFigure figure, Map<String, Map<String, Metric>> byVariant) {
        Metric metric = byVariant
                .getOrDefault(String.valueOf(figure.variant()), Map.of())
                .get(figure.metric());
        Metric less =
                byVariant.getOrDefault(String.valueOf(figure.less()), Map.of()).get(figure.metric());
        return metric == null || less == null
                ? null
                : VariantDifferences.difference(metric, less, scenario.confidence());
    }

    private static Map<String, Metric> byName(List<Metric> metrics) {
        Map<String, Metric> byName = new LinkedHashMap<>();
        metrics.forEach(metric -> byName.put(metric.name(), metric));
        return byName;
    }

    /** As a result with variants has it; "" stands for none. */
    public static Metric named(String variant, Metric metric) {
        return variant.isEmpty()
                ? metric
                : metric.called(variant + "/" + metric.name(), metric.label() + " (" + variant + ")");
    }

    /** The same for a verdict. */
    public static Verdict named(String variant, Verdict verdict) {
        return variant.isEmpty()
                ? verdict
                : new Verdict(
                        variant + "/" + verdict.id(),
                        verdict.kind(),
                        variant + ": " + verdict.statement(),
                        verdict.outcome(),
                        verdict.measured(),
                        verdict.evidence(),
                        verdict.replay());
    }

    private RunResult.Manifest manifest(List<ReplicationRecord> traces) {
        return RunManifest.of(
                scenario,
                context,
                startedMillis,
                complete ? traces.size() : ScenarioRun.replications(scenario),
                context.command().ofRun(),
                TraceHash.ofRun(traces),
                traces.stream().map(ReplicationRecord::trace).toList());
    }
}
