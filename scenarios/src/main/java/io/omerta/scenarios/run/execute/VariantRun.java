package io.omerta.scenarios.run.execute;

import io.omerta.scenarios.live.ModelAccess;
import io.omerta.scenarios.model.Precision;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.FoundReplication;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.folder.EventLog;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.verdict.MissedPrecision;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.agents.policy.RecordedDecision;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.replication.ReplicationContext;
import io.omerta.sim.replication.ReplicationFailure;
import io.omerta.sim.study.ReplicationFindings;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** The replications of one variant, and what they have found so far. Safe for use by several threads. */
public final class VariantRun {
    private final Scenario whole;
    private final String name;
    private final Scenario scenario;
    private final RunContext context;
    private final AgentsSpec agents;
    private final SortedMap<Integer, ReplicationFindings> findings = new TreeMap<>();
    private final Queue<RecordedDecision> decisions = new ConcurrentLinkedQueue<>();
    private @Nullable ScenarioReplication replication;
    private @Nullable Conversations conversations;
    private @Nullable String key;
    private int found;
    private int wanted;

    /**
     * @param whole the scenario that it is a variant of
     * @param name its own, or ""
     */
    public VariantRun(Scenario whole, String name, Scenario scenario, RunContext context) {
        this.whole = whole;
        this.name = name;
        this.scenario = scenario;
        this.context = context;
        this.agents = AgentServices.agentsOf(scenario);
        this.wanted = asked();
    }

    public String name() {
        return name;
    }

    /** The most replications that there may be. */
    int most() {
        return scenario.replications();
    }

    /** They may spend budgets and record what they are told, so that a replication cannot be begun again. */
    boolean hasAgents() {
        return !agents.isEmpty();
    }

    boolean hasPrecision() {
        return scenario.precision() != null;
    }

    /** How many replications have ended. */
    synchronized int found() {
        return found;
    }

    /** How many there should be; a precision may ask for more when those have ended. */
    synchronized int wanted() {
        return wanted;
    }

    public synchronized boolean isComplete() {
        return found >= wanted;
    }

    /**
     * Makes ready for its replications; not before they are due, since it holds what agents have been told.
     *
     * @throws io.omerta.scenarios.model.InvalidInputException if a language model cannot be asked
     */
    synchronized ScenarioReplication open() {
        if (replication == null) {
            conversations = ModelAccess.open(agents, System::getenv, context.cancellation());
            replication = new ScenarioReplication(
                    scenario, context.traces().of(name), new AgentServices(conversations, decisions::add));
        }
        return replication;
    }

    /** Runs the replication of a number, unless it has been run, here or elsewhere. */
    @SuppressWarnings("ReferenceEquality") // a shared marker
    void run(ReplicationContext within, int index) throws Exception {
        if (!has(index)) {
            FoundReplication known = context.known() == KnownReplications.NONE
                    ? null
                    : context.known().find(key(), index);
            if (known == null) {
                ReplicationFindings own = open().run(within, index, seed(index));
                add(own);
                passOnWarnings();
                if (context.known() != KnownReplications.NONE) {
                    context.known()
                            .offer(
                                    key(),
                                    new FoundReplication(
                                            own,
                                            decisions.stream()
                                                    .filter(decision -> decision.seed() == seed(index))
                                                    .map(RecordedDecision::toLine)
                                                    .toList()));
                }
            } else {
                within.executed(known.findings().trace().events());
                take(known);
            }
        }
        count();
    }

    private synchronized void passOnWarnings() {
        if (conversations != null) {
            AgentServices.warnings(conversations).forEach(context.progress()::warned);
        }
    }

    /** Takes what a replication has found that was run by others. */
    public void take(FoundReplication found) {
        found.decisions().forEach(line -> decisions.add(RecordedDecision.ofLine(line)));
        add(found.findings());
    }

    private synchronized void add(ReplicationFindings own) {
        findings.put(own.trace().index(), own);
    }

    private synchronized boolean has(int index) {
        return isComplete() || findings.containsKey(index);
    }

    private synchronized String key() {
        if (key == null) {
            key = context.known().name(scenario);
        }
        return key;
    }

    private long seed(int index) {
        return RandomStreams.replicationSeed(scenario.seed(), index);
    }

    private synchronized void count() {
        if (!isComplete()) {
            wanted = findings.size() == wanted ? asked() : wanted;
            found = findings.size();
        }
    }

    /** How many replications there should be, by what those so far have found. */
    private int asked() {
        Precision precision = scenario.precision();
        if (precision == null) {
            return scenario.replications();
        }
        return precision
                .rule()
                .wanted(
                        MissedPrecision.values(precision, findings.values()),
                        scenario.confidence(),
                        MissedPrecision.kind(precision, findings.values()));
    }

    /** What ends the run because the replication of a number has thrown something. */
    RuntimeException failure(int index, Throwable thrown) {
        if (thrown instanceof EventLog.UnwritableException unwritable) {
            return unwritable;
        }
        ReplicationFailure failure = new ReplicationFailure(index, seed(index), thrown);
        AgentFailure.tell(whole.name(), name, failure);
        return new FailedRun(whole.name(), name, failure, context.command().takenBy(name, whole));
    }

    public synchronized OutcomeAssembly.Part part() {
        return new OutcomeAssembly.Part(
                name,
                scenario,
                List.copyOf(findings.values()),
                decisions.stream()
                        .sorted(Comparator.comparingLong(RecordedDecision::seed)
                                .thenComparing(RecordedDecision::agent)
                                .thenComparingLong(RecordedDecision::ordinal))
                        .toList());
    }

    /** Lets go of what was found, once that has been reported. */
    synchronized void forget() {
        findings.clear();
        decisions.clear();
        replication = null;
    }
}
