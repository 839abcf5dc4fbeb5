package io.omerta.cli.scenario;

import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.load.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Explains a key of scenario files. */
@Command(
        name = "explain",
        description = "Explain a scenario key. Shows its meaning, type, unit, default and allowed values.",
        sortOptions = false)
public final class ExplainCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "KEY",
            description = "Dotted key, such as network.overlay; without one, the top-level keys.")
    private String key = "";

    @Option(names = "--with", paramLabel = "JAR", description = "Include the keys of a plug-in; may be repeated.")
    private List<String> plugins = new ArrayList<>();

    public ExplainCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        terminal.out().println(Schema.explain(key, plugins).stripTrailing());
        return CliExit.HELD.code();
    }
}
