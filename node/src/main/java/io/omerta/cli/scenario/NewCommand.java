package io.omerta.cli.scenario;

import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.file.FileTrouble;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.sim.network.workload.WorkloadKinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.Stack;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the beginning of something of one's own. */
@Command(
        name = "new",
        description = "Create a model to start from, or a scenario for a Maelstrom node.",
        sortOptions = false,
        subcommands = NewMaelstromCommand.class)
public final class NewCommand implements Callable<Integer> {
    /** What can be begun. */
    enum What {
        MODEL
    }

    enum Language {
        JAVA,
        PYTHON
    }

    enum Template {
        REGISTER,
        TRADER
    }

    private final Terminal terminal;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "model",
            preprocessor = NameIsNoCommand.class,
            description = "What to create: model, a workload for scenarios.")
    private @Nullable What what;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Its name in scenarios, such as my-protocol; also the name of the new folder.")
    private String name = "";

    @Option(names = "--language", paramLabel = "LANGUAGE", description = "java (default) or python.")
    private @Nullable Language chosenLanguage;

    @Option(
            names = "--template",
            paramLabel = "TEMPLATE",
            description =
                    "register: a replicated register in Python, with clients, a disk and a bug to find. trader: a Python program that steers a group in an economy.")
    private @Nullable Template template;

    public NewCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Keeps a model that is called maelstrom from being taken for the subcommand. */
    static final class NameIsNoCommand implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's type
        public boolean preprocess(
                Stack<String> arguments, CommandSpec command, ArgSpec argument, Map<String, Object> info) {
            int next = arguments.size() - 2;
            if (next >= 0 && arguments.get(next).equals("maelstrom")) {
                ((NewCommand) command.userObject()).name = arguments.remove(next);
            }
            return false;
        }
    }

    Terminal terminal() {
        return terminal;
    }

    @Override
    public Integer call() {
        if (what == null || name.isEmpty()) {
            throw new InvalidInputException(
                    "say what to create: omerta new model NAME, or omerta new maelstrom PROGRAM");
        }
        if (!name.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*")) {
            throw new InvalidInputException("\"" + name
                    + "\" is not a valid name: use lower-case letters, digits and '-', such as my-protocol");
        }
        Language language =
                Objects.requireNonNullElse(chosenLanguage, template == null ? Language.JAVA : Language.PYTHON);
        if (template != null && language != Language.PYTHON) {
            throw new InvalidInputException(
                    template == Template.TRADER
                            ? "the template trader is written in Python; leave out --language, or see "
                                    + home().resolve("docs/economy.md") + " for traders in Java"
                            : "the template register is written in Python; leave out --language, or see "
                                    + home().resolve("docs/histories.md") + " for clients in Java");
        }
        if (language == Language.JAVA
                && ServiceLoader.load(WorkloadKinds.class).stream()
                        .filter(each -> !each.get().yieldsItsNames())
                        .flatMap(each -> each.get().kinds().stream())
                        .anyMatch(kind -> kind.name().equals(name))) {
            throw new InvalidInputException(
                    "\"" + name + "\" is a built-in workload; choose another name, such as my-" + name);
        }
        Path folder = Path.of(name);
        if (Files.exists(folder)) {
            throw new InvalidInputException(folder + " exists already; choose another name, or remove it");
        }
        try {
            if (template == Template.TRADER) {
                writeTrader(folder);
            } else if (template != null) {
                writeRegister(folder);
            } else if (language == Language.JAVA) {
                writeJava(folder);
            } else {
                writePython(folder);
            }
        } catch (IOException e) {
            throw new InvalidInputException("cannot write to " + folder + ": " + FileTrouble.reason(e), e);
        }
        return CliExit.HELD.code();
    }

    private void writeRegister(Path folder) throws IOException {
        new NewProject(name).writeRegister(folder);
        Path scenario = folder.resolve("scenario.yaml");
        terminal.out().println("wrote " + folder.resolve("model.py") + " and " + scenario);
        terminal.out().println("run it with: " + RunCommandLine.of("run", scenario));
        terminal.out().println("find its bug with: " + RunCommandLine.of("hunt", scenario));
        showPages("docs/histories.md");
    }

    private void writeTrader(Path folder) throws IOException {
        new NewProject(name).writeTrader(folder);
        Path scenario = folder.resolve("scenario.yaml");
        terminal.out().println("wrote " + folder.resolve("trader.py") + " and " + scenario);
        terminal.out().println("run it with: " + RunCommandLine.of("run", scenario));
        terminal.out()
                .println("search for a stronger attack with: " + RunCommandLine.of("redteam", scenario)
                        + " --attempts 100");
        showPages("docs/language-models.md");
    }

    private void writePython(Path folder) throws IOException {
        new NewProject(name).writePython(folder);
        Path scenario = folder.resolve("scenario.yaml");
        terminal.out()
                .println("wrote " + folder.resolve("model.py") + ", " + scenario + " and "
                        + folder.resolve("figure.py"));
        terminal.out().println("run it with: " + RunCommandLine.of("run", scenario));
        terminal.out().println("find its bug with: " + RunCommandLine.of("hunt", scenario));
        terminal.out().println("figure.py needs: pip install pandas matplotlib " + home().resolve("node/python"));
        showPages("docs/programs.md");
    }

    private static Path home() {
        return Path.of(System.getProperty("omerta.home", InstalledJars.home().toString()));
    }

    private void writeJava(Path folder) throws IOException {
        NewProject project = new NewProject(name);
        project.write(folder);
        terminal.out().println("wrote " + folder.resolve(project.source()) + " and " + folder.resolve("scenario.yaml"));
        terminal.out().println("run it with: " + RunCommandLine.of("run", folder.resolve("scenario.yaml")));
        terminal.out().println("to test it and build a jar: mvn -f " + folder + " package");
        showPages("docs/java.md", "javadoc/index.html");
    }

    void showPages(String... pages) {
        for (String page : pages) {
            if (Files.exists(home().resolve(page))) {
                terminal.out().println("documentation: " + home().resolve(page));
            }
        }
    }
}
