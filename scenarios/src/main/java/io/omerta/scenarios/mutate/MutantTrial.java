package io.omerta.scenarios.mutate;

import io.omerta.protocol.language.check.CheckedProtocol;
import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.language.mutate.Condition;
import io.omerta.protocol.language.source.Position;
import io.omerta.protocol.language.source.Severity;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.mutate.Baseline.Reach;
import io.omerta.scenarios.mutate.MutantResult.Fate;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.ScenarioRun;
import io.omerta.scenarios.run.execute.FailedRun;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.replication.CancellationToken;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Tries one mutant on the variants that reach it, until one notices. */
final class MutantTrial {
    /** A replication hangs after so many times its usual events. Events, unlike seconds, give every computer the same verdict. */
    private static final long EVENTS_FACTOR = 10;

    /** And so many more, since a mutant may let a short run go on to a normal end. */
    private static final long EVENTS_SLACK = 100_000;

    /** Each costs ten runs. */
    private static final int HANGS_MAX = 2;

    /**
     * A mutant, as the first scenario that has it shows it.
     *
     * @param roles of all transactions whose guards depend on it
     */
    record Subject(String name, RunningProtocol protocol, Condition condition, List<String> roles) {}

    /** What one run has shown. */
    private record Finding(Fate fate, String scenario, String detail) {}

    private final Subject subject;
    private final Catalogue catalogue;
    private final RunContext context;
    private final IdentityHashMap<ProtocolModel, CheckedProtocol> checked = new IdentityHashMap<>();
    private final IdentityHashMap<TransactionSpec, TransactionSpec> compiled = new IdentityHashMap<>();
    private int tried;

    MutantTrial(Subject subject, Catalogue catalogue, RunContext context) {
        this.subject = subject;
        this.catalogue = catalogue;
        this.context = context;
    }

    /** @throws CancellationException if it is interrupted */
    MutantResult after(Baseline baseline) {
        Finding finding;
        try {
            finding = baseline.runsAny(subject.roles())
                    ? find(baseline.reaching(subject.name()))
                    : new Finding(Fate.NOT_RUN, "", "no scenario runs " + String.join(" or ", subject.roles()));
        } catch (NotCompiling refused) {
            finding = new Finding(Fate.DOES_NOT_COMPILE, "", String.valueOf(refused.getMessage()));
        }
        Position position = subject.condition().mutant().place().startPosition();
        return new MutantResult(
                subject.name(),
                subject.protocol().path(subject.condition().mutant()),
                position.line(),
                position.column(),
                subject.roles(),
                finding.fate(),
                tried,
                finding.scenario(),
                finding.detail());
    }

    private Finding find(List<Reach> reaches) {
        mutated(subject.protocol());
        List<Finding> unfinished = new ArrayList<>();
        String undecided = "";
        for (Reach reach : reaches) {
            Finding finding = run(reach);
            if (finding.fate() == Fate.NOTICED) {
                return finding;
            } else if (finding.fate() != Fate.SURVIVED) {
                unfinished.add(finding);
            } else if (undecided.isEmpty()) {
                undecided = finding.detail();
            }
            if (unfinished.stream().filter(each -> each.fate() == Fate.HANGS).count() == HANGS_MAX) {
                break;
            }
        }
        if (!unfinished.isEmpty()) {
            return unfinished.get(0);
        }
        return new Finding(
                Fate.SURVIVED,
                "",
                reaches.isEmpty()
                        ? "the condition is never false in any scenario"
                        : "the condition is false in "
                                + reaches.get(0).variant().name()
                                + (reaches.size() == 1 ? "" : " and " + (reaches.size() - 1) + " more")
                                + ", but nothing is violated without it" + undecided);
    }

    private Finding run(Reach reach) {
        tried++;
        String name = reach.variant().name();
        Budget budget = new Budget(EVENTS_FACTOR * reach.mostEvents() + EVENTS_SLACK);
        RunResult result = null;
        RuntimeException failure = null;
        try {
            result = ScenarioRun.runChecked(
                            new ProtocolSwap(this::mutated).in(reach.variant().scenario()), within(budget))
                    .result();
        } catch (FailedRun | InvalidInputException failed) {
            failure = failed;
        }
        if (context.cancellation().isCancelled()) {
            throw new CancellationException();
        }
        if (budget.getAsBoolean()) {
            return new Finding(
                    Fate.HANGS,
                    name,
                    String.format(
                            Locale.ROOT,
                            "a replication passed %,d events; without the mutant the longest has %,d",
                            budget.eventsMax,
                            reach.mostEvents()));
        }
        if (result == null) {
            String message = failure == null ? "" : String.valueOf(failure.getMessage());
            return new Finding(Fate.CRASHES, name, message.lines().findFirst().orElse(""));
        }
        for (Verdict verdict : result.verdicts()) {
            if (verdict.outcome() == Outcome.VIOLATED) {
                return new Finding(Fate.NOTICED, name, verdict.id() + ": " + verdict.measured());
            }
        }
        return new Finding(
                Fate.SURVIVED, name, result.outcome() == Outcome.HELD ? "" : "; " + name + " becomes inconclusive");
    }

    /** With one thread, since mutants run side by side. */
    private RunContext within(Budget budget) {
        return new RunContext(
                1,
                context.command(),
                context.commit(),
                context.dirty(),
                context.clock(),
                (variant, completed, total, events) -> {},
                new CancellationToken(
                        () -> budget.getAsBoolean() || context.cancellation().isCancelled()),
                variant -> budget);
    }

    /** Called by the threads of a swarm's replications, too. */
    private synchronized TransactionSpec mutated(RunningProtocol protocol) {
        Condition condition = catalogue.of(protocol).get(subject.name());
        if (condition == null) {
            return protocol.transaction();
        }
        CheckedProtocol text =
                checked.computeIfAbsent(protocol.transaction().model(), any -> protocol.check(condition.mutant()));
        ProtocolModel model = text.model();
        if (model == null) {
            throw new NotCompiling(text.diagnostics().stream()
                    .filter(diagnostic -> diagnostic.severity() == Severity.ERROR)
                    .map(diagnostic -> diagnostic.span() + ": " + diagnostic.message())
                    .findFirst()
                    .orElse(""));
        }
        return compiled.computeIfAbsent(protocol.transaction(), original -> original.withModel(model));
    }

    private static final class NotCompiling extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NotCompiling(String error) {
            super(error);
        }
    }

    /** Whether one of the replications, which run one after the other, has had too many events. */
    private static final class Budget implements ScenarioReplication.TraceWatch, BooleanSupplier {
        private final long eventsMax;
        private volatile @Nullable EventKernel running;
        private volatile boolean isSpent;

        Budget(long eventsMax) {
            this.eventsMax = eventsMax;
        }

        @Override
        public AutoCloseable watch(int replication, EventKernel kernel) {
            running = kernel;
            return this::getAsBoolean;
        }

        @Override
        public boolean needsCharts() {
            return false;
        }

        @Override
        public boolean getAsBoolean() {
            EventKernel kernel = running;
            if (kernel != null && kernel.trace().events() > eventsMax) {
                isSpent = true;
            }
            return isSpent;
        }
    }
}
