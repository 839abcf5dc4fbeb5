package io.omerta.scenarios.run.execute;

import io.omerta.scenarios.live.ModelAccess;
import io.omerta.scenarios.load.SuiteLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.FoundReplication;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.folder.EventLog;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.agents.policy.RecordedDecision;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.replication.ReplicationContext;
import io.omerta.sim.replication.ReplicationFailure;
import io.omerta.sim.study.ReplicationFindings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/**
 * Replications of several scenarios, whichever they are: each gives what it would give in a run of its scenario, whatever
 * is run beside it.
 */
public final class ReplicationBatch {
    private final Keeper keeper;
    private final CancellationToken cancellation;
    private final IntUnaryOperator replicationsHere;

    /** Agents of all replications of a scenario share what they may ask of language models. */
    private final IdentityHashMap<Scenario, Shared> sharedByScenario = new IdentityHashMap<>();

    /** Whether the replications that are under way can be begun again. */
    private volatile boolean repeatable = true;

    /**
     * One replication.
     *
     * @param scenario without variants
     * @param variant its name among the variants of a scenario, or ""
     * @param replication its number, from 0
     * @param changes what makes the scenario of the file this one, as arguments of --set
     */
    public record Task(Scenario scenario, String variant, int replication, List<String> changes) {}

    /** Keeps what the task of a number found, as soon as it has; called by several threads. */
    @FunctionalInterface
    public interface Keeper {
        void keep(int number, FoundReplication found);
    }

    private record Shared(boolean hasAgents, Conversations conversations) {}

    private static final class TaskFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Task task;

        TaskFailure(Task task, Throwable cause) {
            super(cause);
            this.task = task;
        }
    }

    private ReplicationBatch(Keeper keeper, CancellationToken cancellation, IntUnaryOperator replicationsHere) {
        this.replicationsHere = replicationsHere;
        this.cancellation = cancellation;
        this.keeper = keeper;
    }

    /**
     * Runs replications until the end or an interruption.
     *
     * @param tasks gives each by its number, on the thread that runs it
     * @param context how; progress is told of all of them together
     * @return whether all were run
     * @throws FailedRun if one fails
     */
    public static boolean run(int count, IntFunction<Task> tasks, RunContext context, Keeper keeper) {
        return run(count, tasks, number -> Integer.MAX_VALUE, context, keeper);
    }

    /**
     * The same where other processes run replications of these scenarios too, and share their budgets for language models.
     *
     * @param replicationsHere gives for the number of a task how many replications of its scenario are among the tasks
     */
    public static boolean run(
            int count, IntFunction<Task> tasks, IntUnaryOperator replicationsHere, RunContext context, Keeper keeper) {
        if (count == 0) {
            return true;
        }
        ReplicationBatch batch = new ReplicationBatch(keeper, context.cancellation(), replicationsHere);
        try {
            return new FittingReplications(context)
                    .run(
                            0,
                            0,
                            count,
                            each -> batch.run(each, tasks.apply(each.index()), context),
                            () -> batch.repeatable,
                            (completed, all, events) -> context.progress().progress("", completed, all, events))
                    .complete();
        } catch (ReplicationFailure failure) {
            throw told(failure, context);
        }
    }

    private Boolean run(ReplicationContext context, Task task, RunContext whole) {
        Scenario scenario = task.scenario();
        long seed = RandomStreams.replicationSeed(scenario.seed(), task.replication());
        List<RecordedDecision> decisions = Collections.synchronizedList(new ArrayList<>());
        ReplicationFindings findings;
        try {
            Shared shared = shared(scenario, context.index());
            if (shared.hasAgents()) {
                repeatable = false; // they may spend budgets
            }
            findings = new ScenarioReplication(
                            scenario,
                            whole.traces().of(task.variant()),
                            new AgentServices(shared.conversations(), decisions::add))
                    .run(context, task.replication(), seed);
            AgentServices.warnings(shared.conversations()).forEach(whole.progress()::warned);
        } catch (CancellationException | EventLog.UnwritableException unwanted) {
            throw unwanted;
        } catch (Throwable failure) {
            throw new TaskFailure(task, failure);
        }
        List<String> lines = decisions.stream()
                .sorted(Comparator.comparing(RecordedDecision::agent).thenComparingLong(RecordedDecision::ordinal))
                .map(RecordedDecision::toLine)
                .toList();
        try {
            keeper.keep(context.index(), new FoundReplication(findings, lines));
        } catch (OutOfMemoryError halfKept) {
            repeatable = false;
            throw halfKept;
        }
        return true;
    }

    private synchronized Shared shared(Scenario scenario, int number) {
        return sharedByScenario.computeIfAbsent(scenario, any -> {
            AgentsSpec agents = AgentServices.agentsOf(any);
            return new Shared(
                    !agents.isEmpty(),
                    ModelAccess.open(agents, System::getenv, cancellation)
                            .ofShard(replicationsHere.applyAsInt(number), any.replications()));
        });
    }

    /** The failure as a run of the scenario would have told it. */
    private static RuntimeException told(ReplicationFailure failure, RunContext context) {
        if (failure.getCause() instanceof InvalidInputException unwritable) {
            return unwritable;
        }
        if (!(failure.getCause() instanceof TaskFailure own) || own.getCause() == null) {
            return failure;
        }
        Task task = own.task;
        ReplicationFailure alone = new ReplicationFailure(
                task.replication(),
                RandomStreams.replicationSeed(task.scenario().seed(), task.replication()),
                own.getCause());
        AgentFailure.tell(task.scenario().name(), task.variant(), alone);
        List<String> overrides = new ArrayList<>(
                SuiteLoader.overridesOf(task.scenario(), context.command().overrides()));
        overrides.addAll(task.changes());
        return new FailedRun(
                task.scenario().name(),
                task.variant(),
                alone,
                new RunCommandLine(
                        context.command().arguments(),
                        task.scenario().inputs().get(0).path(),
                        context.command().variant(),
                        overrides));
    }
}
