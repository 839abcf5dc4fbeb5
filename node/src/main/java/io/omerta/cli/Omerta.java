package io.omerta.cli;

import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.TidyEnd;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.StandardOutput;
import io.omerta.cli.terminal.Terminal;
import io.omerta.http.Proxies;
import io.omerta.scenarios.run.folder.LatestRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The {@code omerta} program: parses the command line, runs one command and turns what happens into an exit code. */
@Command(
        name = "omerta",
        description = "Simulate peer-to-peer protocols and economies, run a node, and rent VMs.",
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit status:%n",
        optionListHeading = "%nOptions:%n",
        sortOptions = false)
public final class Omerta implements Callable<Integer> {
    private final Terminal terminal;

    @CommandLine.Spec
    private CommandSpec spec;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help and exit.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version, commit and Java runtime, and exit.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean version;

    private Omerta(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Runs the command line and ends the process with one of the codes in {@link CliExit}. */
    public static void main(String[] arguments) {
        int code = CliExit.INTERNAL_ERROR.code();
        try {
            findHome();
            Proxies.install(System::getenv);
            StandardOutput out = new StandardOutput();
            Terminal terminal = Terminal.ofProcess(out);
            System.setOut(System.err); // standard output belongs to results; DSOL's loggers, for one, write to it
            code = run(terminal, arguments);
            IOException loss = out.loss();
            code = loss == null ? code : new Failures(terminal).lostOutput(loss, code);
        } catch (Throwable unreported) { // before a command began, or while its failure was told
            System.err.print("error: the program cannot go on; if memory is short, give it more in OMERTA_JAVA_OPTS: ");
            System.err.println(unreported); // apart, as joining texts may load classes for which there is no room
        } finally {
            System.exit(code); // left to itself, Java would end with the code of a violation
        }
    }

    /** Java gives a user without a name, as containers have them, the home "?": keys would lie wherever a command is given. */
    private static void findHome() {
        if (System.getProperty("user.home", "?").equals("?")) {
            String home = System.getenv().getOrDefault("HOME", "");
            System.setProperty("user.home", home.startsWith("/") ? home : "/nonexistent");
        }
    }

    /** Runs the command line and returns the exit code. What a command throws is told to the user. */
    public static int run(Terminal terminal, String... arguments) {
        return run(terminal, commandLine(terminal, arguments), arguments);
    }

    /** The same for commands that were put together by the caller. */
    public static int run(Terminal terminal, CommandLine commandLine, String... arguments) {
        Failures failures = new Failures(terminal);
        commandLine.setExecutionStrategy(new TidyEnd(commandLine.getExecutionStrategy(), terminal));
        commandLine.setParameterExceptionHandler(failures::usage);
        commandLine.setExecutionExceptionHandler((failure, command, parsed) -> failures.execution(failure, arguments));
        try {
            return commandLine.execute(arguments);
        } catch (Throwable error) { // picocli passes on exceptions only, not errors
            return failures.execution(error, arguments);
        }
    }

    /** The program with all of its commands. */
    static CommandLine commandLine(Terminal terminal) {
        return commandLine(terminal, new String[0]);
    }

    /** The program with the commands that some arguments need. */
    private static CommandLine commandLine(Terminal terminal, String[] arguments) {
        CommandLine commandLine = new CommandLine(new Omerta(terminal));
        new Commands(terminal).addTo(commandLine, arguments);
        commandLine
                .setOut(new PrintWriter(terminal.out().stream(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(terminal.err().stream(), true, StandardCharsets.UTF_8))
                .setColorScheme(Help.defaultColorScheme(terminal.out().ansi()))
                .setUsageHelpWidth(Math.min(120, terminal.widthColumns()))
                .registerConverter(Path.class, text -> LatestRun.resolve(Path.of(text)))
                .setCaseInsensitiveEnumValuesAllowed(true);
        HelpLayout.install(commandLine);
        CommandSpec spec = commandLine.getCommandSpec();
        spec.versionProvider(Omerta::versionLines);
        spec.usageMessage().exitCodeList(CliExit.meanings());
        return commandLine;
    }

    private static String[] versionLines() {
        BuildInfo build = BuildInfo.ofProcess();
        return new String[] {
            "omerta " + build.version(),
            "commit " + build.shortCommit(),
            "Java " + System.getProperty("java.vm.version") + ", " + System.getProperty("java.vendor") + ", "
                    + System.getProperty("os.name") + " " + System.getProperty("os.arch")
        };
    }

    /** Reached without a command. */
    @Override
    public Integer call() {
        spec.commandLine()
                .usage(
                        terminal.err().stream(),
                        Help.defaultColorScheme(terminal.err().ansi()));
        return CliExit.INVALID_INPUT.code();
    }
}
