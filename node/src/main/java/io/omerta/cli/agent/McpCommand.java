package io.omerta.cli.agent;

import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.EndHook;
import io.omerta.cli.scenario.ListCommand;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.wallet.Amount;
import io.omerta.scenarios.load.yaml.Confinement;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.task.BlindTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Serves a language model: machines to rent, and simulations. */
@Command(
        name = "mcp",
        description =
                "Run an MCP server for AI agents. It speaks the Model Context Protocol on standard input and output.",
        sortOptions = false)
public final class McpCommand implements Callable<Integer> {
    private static final String INSTRUCTIONS =
            "Rents Linux VMs from other people (machine_...), runs batch jobs on them (swarm_...), and simulates peer-to-peer networks,"
                    + " protocols and markets (scenario_...). VMs cost money by the second: release each as soon as its work is done.";

    private static final List<String> TASK_OPTIONS = List.of("--task", "--score", "--show-source");

    private final Terminal terminal;

    @Mixin
    private NodeFolderOptions node;

    @Option(
            names = "--spend",
            paramLabel = "CREDITS",
            defaultValue = "0",
            description =
                    "Limit on what agents spend on VMs in 24 hours; they cannot raise it (default: ${DEFAULT-VALUE}).")
    private String spend = "";

    @Option(
            names = "--allow",
            paramLabel = "WHERE",
            description = "Destinations that their VMs may reach, as for \"omerta machine request\".")
    private List<String> allow = new ArrayList<>();

    @Option(
            names = "--image",
            paramLabel = "NAME",
            description = "Let them use a saved or private image of yours, and read its files; may be repeated.")
    private List<String> images = new ArrayList<>();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Folder for results, uploads and downloads (default: ${DEFAULT-VALUE}).")
    private Path out = Path.of("out");

    @Option(
            names = "--scenarios",
            paramLabel = "DIR",
            description =
                    "A folder, besides the built-in one, whose files and plug-ins their scenarios may use; may be repeated.")
    private List<Path> scenarios = new ArrayList<>();

    @Option(
            names = "--programs",
            description =
                    "Allow the workload \"program\". Agents can then run any command with your rights, which defeats the other limits.")
    private boolean programs;

    @Option(
            names = "--task",
            paramLabel = "FILE",
            description = "Serve only this blind task, with its hidden change and attempt limit.")
    private @Nullable Path task;

    @Option(
            names = "--score",
            paramLabel = "FILE",
            description = "File for the task's attempt count and score (default: TASK.score.json).")
    private @Nullable Path score;

    @Option(names = "--show-source", description = "Show the agent the task's protocol files with the change.")
    private boolean showsSource;

    @Spec
    private CommandSpec spec;

    public McpCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
            if (TASK_OPTIONS.contains(option.longestName()) == (task == null)) {
                throw new InvalidInputException(option.longestName()
                        + (task == null ? " needs --task FILE" : " has no effect with --task; leave it out"));
            }
        }
        if (task == null) {
            serveAllTools();
        } else {
            serveTask(task);
        }
        return CliExit.HELD.code();
    }

    private void serveTask(Path file) {
        BlindTask blind = new BlindTask(file, showsSource);
        Path scoreFile = Objects.requireNonNullElse(score, Path.of(file + ".score.json"));
        try {
            List<AgentTool> tools = new TaskTools(blind, new TaskScore(scoreFile, blind))
                    .tools().stream().map(AgentTool::asContained).toList();
            new AgentServer(
                            BuildInfo.ofProcess().version(),
                            TaskTools.INSTRUCTIONS,
                            tools,
                            System.in,
                            terminal.out().stream())
                    .serve();
        } catch (IOException e) {
            throw new InvalidInputException(
                    "cannot use " + scoreFile + ": " + FileTrouble.reason(e) + "; choose another file with --score", e);
        }
    }

    private void serveAllTools() {
        long limit;
        try {
            limit = Amount.micros(spend);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--spend: " + e.getMessage());
        }
        Confinement confinement = confinement();
        try (RentedMachines machines = new RentedMachines(node.folder().machineSocket());
                WarmProgram worker = new WarmProgram(confinement)) {
            MachineTools rentals = new MachineTools(
                    machines, node.folder().root().resolve("agents").resolve("spent.json"), limit, allow);
            List<AgentTool> tools =
                    new ArrayList<>(NodeTools.of(rentals, node.folder().machineSocket(), out, images));
            Stream.of(
                            new ScenarioTools(worker, new ChildProgram(confinement), out).tools(),
                            new ChallengeTools(worker, out).tools())
                    .flatMap(List::stream)
                    .map(tool -> tool.readOnly() ? tool : rentals.background().offerText(tool))
                    .map(tool -> programs ? tool : tool.asContained())
                    .forEach(tools::add);
            AgentServer server = new AgentServer(
                    BuildInfo.ofProcess().version(),
                    INSTRUCTIONS,
                    new LongAnswers().around(tools),
                    System.in,
                    terminal.out().stream());
            EndHook end = EndHook.add(() -> {
                server.end();
                rentals.end();
            });
            server.serve();
            rentals.end();
            end.remove();
        }
    }

    private Confinement confinement() {
        List<Path> folders = new ArrayList<>(List.of(ListCommand.shipped()));
        for (Path folder : scenarios) {
            if (!Files.isDirectory(folder)) {
                throw new InvalidInputException("--scenarios: " + folder + " is not a folder");
            }
            folders.add(folder);
        }
        Confinement confinement = new Confinement(folders, out, programs);
        if (confinement.reads(node.folder().root())) {
            throw new InvalidInputException("agents could read the keys in "
                    + node.folder().root() + "; give --out and --scenarios folders that do not hold that of the node");
        }
        return confinement;
    }
}
