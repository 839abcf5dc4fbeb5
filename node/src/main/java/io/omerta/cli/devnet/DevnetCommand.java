package io.omerta.cli.devnet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.comparison.SimulatedWay;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.devnet.SessionLife;
import io.omerta.node.devnet.StepFailedException;
import io.omerta.node.host.HostClock;
import io.omerta.node.proxy.FaultProxy;
import io.omerta.node.recording.Replay;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.warning.Warnings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Runs real nodes on this computer and lets them have a session. */
@Command(
        name = "devnet",
        description =
                "Test a complete session on a local network of real nodes. Their recordings are replayed afterwards.",
        sortOptions = false)
public final class DevnetCommand implements Callable<Integer> {
    private static final int NODES_MAX = 64;

    /** The stand-in's only lock lasts an hour. A real VM is renewed. */
    private static final int STAND_IN_SECONDS_MAX = 3_500;

    private final Terminal terminal;

    @CommandLine.Spec
    private CommandSpec spec;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes, at least 7 (default: ${DEFAULT-VALUE}).")
    private int nodes = Devnet.NODES_MIN;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Keep the nodes' folders here, for \"omerta node\" (default: nothing is kept).")
    private @Nullable Path data;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "How long the consumer uses its VM (default: ${DEFAULT-VALUE}); at least 3 with QEMU.")
    private int seconds = 2;

    @Option(
            names = "--patience",
            paramLabel = "N",
            description = "Timeout of each step in seconds (default: 60, and 180 to settle a QEMU VM).")
    private @Nullable Integer patienceSeconds;

    @Option(
            names = "--faults",
            paramLabel = "FILE",
            description = "A scenario whose network and faults are emulated between the nodes.")
    private @Nullable Path faults;

    @Option(names = "--seed", paramLabel = "N", description = "Seed of these faults (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--machines",
            paramLabel = "KIND",
            defaultValue = "process",
            description =
                    "What the provider rents out: process (a stand-in that only answers) or qemu (real VMs) (default: ${DEFAULT-VALUE}).")
    private ConfigKey.MachineKind machines = ConfigKey.MachineKind.PROCESS;

    /** There is one protocol. Scripts name it, because it was once not the default. */
    private enum Ledger {
        V3
    }

    @Option(names = "--ledger", paramLabel = "VERSION", hidden = true)
    private Ledger unusedLedger = Ledger.V3;

    @Option(names = "--json", description = "Print JSON for programs to read, at the end.")
    private boolean json;

    private DevnetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The command with those below it. */
    public static CommandLine commandLine(Terminal terminal) {
        return new CommandLine(new DevnetCommand(terminal))
                .addSubcommand(new DevnetCompareCommand(terminal))
                .addSubcommand(new DevnetSoakCommand(terminal));
    }

    /** What --json prints. */
    private record Report(List<String> steps, @Nullable String failure, List<Replayed> replays) {}

    private record Replayed(
            String node, int inputs, String state, @Nullable String difference) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (machines == ConfigKey.MachineKind.NONE) {
            throw new CommandLine.ParameterException(spec.commandLine(), "a session needs a VM: process or qemu");
        }
        if (nodes < Devnet.NODES_MIN || nodes > NODES_MAX) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(),
                    "a devnet has " + Devnet.NODES_MIN + " to " + NODES_MAX + " nodes, but " + nodes + " were asked for"
                            + (nodes > NODES_MAX ? "; \"omerta devnet soak\" runs more" : ""));
        }
        if (seconds < 0) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--seconds cannot be negative, but was " + seconds);
        }
        if (patienceSeconds != null && patienceSeconds < 0) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--patience cannot be negative, but was " + patienceSeconds);
        }
        if (machines == ConfigKey.MachineKind.PROCESS && seconds > STAND_IN_SECONDS_MAX) {
            seconds = STAND_IN_SECONDS_MAX;
            terminal.err()
                    .println(Warnings.note("the session ends after " + seconds
                            + " s, since its lock lasts an hour; with --machines qemu it can be longer"));
        }
        return DevnetFolder.use(terminal, data, this::run);
    }

    private @Nullable FaultProxy proxy() throws IOException {
        if (faults == null) {
            if (spec.commandLine().getParseResult().hasMatchedOption("--seed")) {
                terminal.err().println(Warnings.note("--seed has no effect without --faults"));
            }
            return null;
        }
        if (!(ScenarioLoader.load(faults, List.of()).subject() instanceof Subject.Mesh)) {
            throw new InvalidInputException(faults + ": this scenario has no network, so it has no network faults");
        }
        Scenario scenario = ScenarioLoader.load(faults, List.of("network.nodes=" + nodes));
        if (!scenario.variants().isEmpty() || scenario.swarm() != null) {
            terminal.err().println(Warnings.note("variants and swarm are left out: the faults are those without them"));
        }
        SimulatedWay way = new SimulatedWay(scenario.mesh(), seed);
        way.begin(0);
        return FaultProxy.open(nodes, way);
    }

    private int run(Path folder) throws IOException, InterruptedException {
        List<String> steps = new ArrayList<>();
        String failure = null;
        boolean real = machines == ConfigKey.MachineKind.QEMU;
        Devnet devnet = real ? DevnetMachines.found(folder, nodes, this::say) : Devnet.found(folder, nodes);
        try (FaultProxy proxy = proxy();
                devnet) {
            devnet.start(terminal.err().stream(), proxy, HostClock.system());
            if (real) {
                new DevnetMachines(devnet, step -> {
                            steps.add(step);
                            say(step);
                        })
                        .run(seconds, patienceSeconds == null ? 180 : patienceSeconds);
            } else {
                session(devnet, steps);
            }
        } catch (StepFailedException e) {
            failure = e.getMessage();
            say("failed: " + failure);
        }
        List<Replayed> replays = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            Replay.Result result = devnet.replay(i);
            replays.add(new Replayed("node-" + i, result.steps(), "" + result.state(), result.difference()));
        }
        print(new Report(steps, failure, replays));
        boolean same = replays.stream().allMatch(replay -> replay.difference() == null);
        return (!same ? CliExit.INTERNAL_ERROR : failure == null ? CliExit.HELD : CliExit.VIOLATED).code();
    }

    private void session(Devnet devnet, List<String> steps) throws InterruptedException, StepFailedException {
        devnet.awaitConnections();
        new SessionLife(
                        devnet.members(),
                        seconds * 1_000L,
                        (patienceSeconds == null ? 60 : patienceSeconds) * 1_000L,
                        step -> {
                            steps.add(step);
                            say(step);
                        })
                .run();
    }

    private void say(String line) {
        (json ? terminal.err() : terminal.out()).println(line);
    }

    private void print(Report report) throws JsonProcessingException {
        if (json) {
            terminal.out()
                    .println(JsonMapper.builder()
                            .enable(SerializationFeature.INDENT_OUTPUT)
                            .build()
                            .writeValueAsString(report));
            return;
        }
        for (Replayed replay : report.replays()) {
            terminal.out()
                    .println(
                            replay.difference() == null
                                    ? replay.node() + ": replays to the same state " + replay.state() + ", "
                                            + replay.inputs() + " inputs"
                                    : replay.node() + ": its replay differs at " + replay.difference());
        }
    }
}
