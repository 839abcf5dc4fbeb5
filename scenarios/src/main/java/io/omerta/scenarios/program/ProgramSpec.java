package io.omerta.scenarios.program;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.workload.Attackable;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.scenarios.workload.LyingNodes;
import io.omerta.sim.agents.node.AgentSpec;
import io.omerta.sim.economics.nodes.api.TradingStudy;
import io.omerta.sim.network.client.ClientsSpec;
import io.omerta.sim.network.lie.Liars;
import io.omerta.sim.network.lie.Lie;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.study.ReplicationModel;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A program as a workload. Reading a scenario never starts it; {@link #declare} and running do. */
public final class ProgramSpec implements ModelledWorkload, Attackable, ClientsSpec.Source {
    public static final String TYPE = "program";

    private final ProgramCommand command;
    private final List<Lie> lies;
    private final @Nullable HistorySpec history;
    private final @Nullable Dialect dialect;
    private volatile @Nullable Declaration declaration;

    /** @param history null if none is checked */
    public ProgramSpec(ProgramCommand command, List<Lie> lies, @Nullable HistorySpec history) {
        this(command, lies, history, null);
    }

    /** Of nodes that speak another protocol. */
    public ProgramSpec(ProgramCommand command, Dialect dialect, ClientsSpec clients) {
        this(command, List.of(), new HistorySpec(clients.service().checker(), clients.checkSteps(), clients), dialect);
    }

    private ProgramSpec(
            ProgramCommand command, List<Lie> lies, @Nullable HistorySpec history, @Nullable Dialect dialect) {
        this.dialect = dialect;
        this.command = command;
        this.lies = List.copyOf(lies);
        this.history = history;
    }

    /** The scenario's program, or null if it has another workload. */
    public static @Nullable ProgramSpec of(Scenario scenario) {
        return scenario.subject() instanceof Subject.Mesh mesh && mesh.workload() instanceof ProgramSpec program
                ? program
                : null;
    }

    /**
     * Asks the programs of a scenario and its variants, if any, for their messages, metrics and checks.
     *
     * @throws InvalidInputException if one does not start or answers wrongly
     */
    public static void declare(Scenario scenario) {
        ProgramSpec program = of(scenario);
        if (program != null && scenario.variants().isEmpty()) {
            program.declare(scenario.mesh().network().nodes().count());
        }
        scenario.variants().forEach(variant -> declare(variant.scenario()));
    }

    /** Asks this program, once. */
    public synchronized void declare(int nodes) {
        if (declaration == null) {
            ClientsSpec clients = clients();
            declaration = Dialogue.declaration(this, clients == null ? nodes : nodes - clients.count());
        }
    }

    /** Whether the scenario, a variant or a point of its grid has a program. */
    public static boolean occursIn(Scenario scenario) {
        return all(scenario).findAny().isPresent();
    }

    /** Whether one of those programs has recorded files. */
    public static boolean recordsFiles(Scenario scenario) {
        return all(scenario).anyMatch(program -> !program.launch().files().isEmpty());
    }

    /** That of its workload, or those of its traders, monetary policy or agents. */
    private static Stream<ProgramCommand> own(Scenario scenario) {
        if (scenario.subject() instanceof Subject.Economy economy && economy.study() instanceof TradingStudy study) {
            return Stream.concat(study.traders().values().stream(), Stream.ofNullable(study.policyMaker()))
                    .filter(ProgramCommand.Owner.class::isInstance)
                    .map(trader -> ((ProgramCommand.Owner) trader).program());
        }
        Stream<Scenario> drawn =
                Stream.ofNullable(scenario.swarm()).flatMap(swarm -> swarm.options("agents").values().stream());
        return Stream.concat(
                Stream.ofNullable(of(scenario)).map(program -> program.command),
                Stream.concat(Stream.of(scenario), drawn)
                        .flatMap(each -> each.subject().agents().members().stream())
                        .map(AgentSpec::mind)
                        .filter(ProgramCommand.Owner.class::isInstance)
                        .map(mind -> ((ProgramCommand.Owner) mind).program()));
    }

    private static Stream<ProgramCommand> all(Scenario scenario) {
        Sweep sweep = scenario.sweep();
        List<Variant> points = sweep == null || !sweep.hasFolders() ? List.of() : sweep.points();
        return Stream.concat(
                own(scenario),
                Stream.concat(scenario.variants().stream(), points.stream()).flatMap(each -> all(each.scenario())));
    }

    /** Whether a program of the scenario has not been asked yet, so that its metrics and checks are unknown. */
    public static boolean isUndeclared(Scenario scenario) {
        ProgramSpec program = of(scenario);
        return scenario.variants().isEmpty()
                ? program != null && program.declaration == null
                : scenario.variants().stream().anyMatch(variant -> isUndeclared(variant.scenario()));
    }

    /** Whether results may depend on files that are not hashed, so that those of an earlier run must not be reused. */
    public static boolean mayReadUnlistedFiles(Scenario scenario) {
        return own(scenario).anyMatch(program -> !program.listsFiles());
    }

    public Launch launch() {
        return command.launch();
    }

    String settingsJson() {
        return command.settingsJson();
    }

    List<Lie> lies() {
        return lies;
    }

    /** Null if the program speaks the protocol of events itself. */
    public @Nullable Dialect dialect() {
        return dialect;
    }

    /** Whether the scenario's program has a {@link Dialect}. */
    public static boolean hasDialect(Scenario scenario) {
        ProgramSpec program = of(scenario);
        return program != null && program.dialect != null;
    }

    /** @param mustBeNew whether it may not have served another replication */
    Responder responder(boolean mustBeNew) {
        return dialect == null ? process(mustBeNew) : dialect.open(launch(), command.timeoutNanos());
    }

    /** The same for a program without a dialect. */
    PooledProcess process(boolean mustBeNew) {
        return new PooledProcess(launch(), command.timeoutNanos(), mustBeNew);
    }

    @Nullable
    HistorySpec history() {
        return history;
    }

    @Override
    public @Nullable ClientsSpec clients() {
        return history == null ? null : history.clients();
    }

    @Override
    public boolean hasRecoveryPhase() {
        return clients() != null;
    }

    @Override
    public boolean isEndless() {
        return clients() == null;
    }

    @Override
    public Attacker attacker(Scenario scenario) {
        if (dialect != null) {
            return Attacker.FAULTS_ONLY;
        }
        return new LyingNodes(Liars.KEY.type(), () -> {
            declare(scenario);
            return List.copyOf(
                    Objects.requireNonNullElse(declaration, Declaration.EMPTY).messages());
        });
    }

    @Override
    public String type() {
        return dialect == null ? TYPE : dialect.type();
    }

    @Override
    public boolean hasProperties() {
        return true;
    }

    @Override
    public ReplicationModel model(WorkloadContext context) {
        return new ProgramModel(this, Objects.requireNonNullElse(declaration, Declaration.EMPTY), context);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ProgramSpec spec
                && command.equals(spec.command)
                && lies.equals(spec.lies)
                && Objects.equals(history, spec.history)
                && Objects.equals(dialect, spec.dialect);
    }

    @Override
    public int hashCode() {
        return Objects.hash(command, lies, history, dialect);
    }
}
