package io.omerta.cli;

import io.omerta.cli.agent.McpCommand;
import io.omerta.cli.check.CheckCommand;
import io.omerta.cli.devnet.DevnetCommand;
import io.omerta.cli.doctor.DoctorCommand;
import io.omerta.cli.hunt.FuzzCommand;
import io.omerta.cli.hunt.HuntCommand;
import io.omerta.cli.hunt.MinimizeCommand;
import io.omerta.cli.hunt.RedteamCommand;
import io.omerta.cli.hunt.TasksCommand;
import io.omerta.cli.machine.MachineCommand;
import io.omerta.cli.node.NodeCommand;
import io.omerta.cli.node.OpenCommand;
import io.omerta.cli.omt.OmtCommand;
import io.omerta.cli.results.DiffCommand;
import io.omerta.cli.results.ReplayCommand;
import io.omerta.cli.results.ReportCommand;
import io.omerta.cli.run.MergeCommand;
import io.omerta.cli.run.PaperCommand;
import io.omerta.cli.run.RunCommand;
import io.omerta.cli.run.SearchCommand;
import io.omerta.cli.run.SuiteCommand;
import io.omerta.cli.run.SweepCommand;
import io.omerta.cli.scenario.ExplainCommand;
import io.omerta.cli.scenario.ListCommand;
import io.omerta.cli.scenario.NewCommand;
import io.omerta.cli.scenario.SchemaCommand;
import io.omerta.cli.scenario.ValidateCommand;
import io.omerta.cli.swarm.SwarmCommand;
import io.omerta.cli.terminal.Terminal;
import io.omerta.cli.view.EventsCommand;
import io.omerta.cli.view.ViewCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * The commands, in the order of use. Each is made only if it is asked for: to describe all of them takes longer than many a
 * command.
 */
final class Commands {
    /** Those that speak of the others. */
    private static final List<String> ABOUT_ALL = List.of("help", "completion", "manual");

    private static final List<String> VERSION = List.of("--version", "-V");

    private final Map<String, Supplier<Object>> all = new LinkedHashMap<>();

    /** A new command is added here and nowhere else. */
    Commands(Terminal terminal) {
        add("run", () -> new RunCommand(terminal));
        add("suite", () -> new SuiteCommand(terminal));
        add("sweep", () -> new SweepCommand(terminal));
        add(
                "merge",
                () -> new MergeCommand(
                        terminal,
                        () -> Omerta.commandLine(terminal),
                        (program, arguments) -> Omerta.run(terminal, program, arguments)));
        add("search", () -> new SearchCommand(terminal));
        add("paper", () -> new PaperCommand(terminal));
        add("hunt", () -> new HuntCommand(terminal));
        add("fuzz", () -> new FuzzCommand(terminal));
        add("redteam", () -> new RedteamCommand(terminal));
        add("tasks", () -> new TasksCommand(terminal));
        add("minimize", () -> new MinimizeCommand(terminal));
        add("list", () -> new ListCommand(terminal));
        add("new", () -> new NewCommand(terminal));
        add("validate", () -> new ValidateCommand(terminal));
        add("explain", () -> new ExplainCommand(terminal));
        add("schema", () -> new SchemaCommand(terminal));
        add("report", () -> new ReportCommand(terminal));
        add("view", () -> new ViewCommand(terminal));
        add("events", () -> new EventsCommand(terminal));
        add("replay", () -> new ReplayCommand(terminal));
        add("diff", () -> new DiffCommand(terminal));
        add("check", () -> new CheckCommand(terminal));
        add("omt", () -> OmtCommand.commandLine(terminal));
        add("open", () -> new OpenCommand(terminal));
        add("node", () -> NodeCommand.commandLine(terminal));
        add("machine", () -> MachineCommand.commandLine(terminal));
        add("swarm", () -> SwarmCommand.commandLine(terminal));
        add("devnet", () -> DevnetCommand.commandLine(terminal));
        add("mcp", () -> new McpCommand(terminal));
        add("doctor", () -> new DoctorCommand(terminal));
        add("worker", () -> new CommandWorker(terminal));
        add("help", HelpCommand::new);
        add("completion", () -> new CompletionCommand(terminal));
        add("manual", () -> new ManualCommand(terminal));
    }

    private void add(String name, Supplier<Object> command) {
        all.put(name, command);
    }

    /** Adds the command that a command line begins with; all of them if it begins with none. */
    void addTo(CommandLine program, String[] arguments) {
        String first = arguments.length == 0 ? "" : arguments[0];
        Supplier<Object> asked = all.get(first);
        if (asked != null && !ABOUT_ALL.contains(first)) {
            program.addSubcommand(first, asked.get());
        } else if (arguments.length != 1 || !VERSION.contains(first)) {
            all.forEach((name, command) -> program.addSubcommand(name, command.get()));
        }
    }
}
