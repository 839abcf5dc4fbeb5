package io.omerta.cli.scenario;

import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.load.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the JSON Schema of scenario files. */
@Command(name = "schema", description = "Print the JSON Schema of scenario files, for editors.", sortOptions = false)
public final class SchemaCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(names = "--preset", description = "Print the schema of preset files instead.")
    private boolean preset;

    @Option(names = "--with", paramLabel = "JAR", description = "Include the keys of a plug-in; may be repeated.")
    private List<String> plugins = new ArrayList<>();

    public SchemaCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        terminal.out().println((preset ? Schema.presetJsonSchema() : Schema.jsonSchema(plugins)).stripTrailing());
        return CliExit.HELD.code();
    }
}
