package io.omerta.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.program.ProcessPool;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Runs commands one after another in one JVM, for agents' tools and Python sessions. Each input line is a JSON list of arguments. It
 * answers with a line {@code {"exit", "results", "notes"}}, and ends with its input, even during a command.
 */
@Command(name = "worker", description = "Run commands from standard input in one process.", hidden = true)
public final class CommandWorker implements Callable<Integer> {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int COLUMNS = 80;

    private final Terminal terminal;

    @Option(
            names = "--mark",
            paramLabel = "TEXT",
            description = "Write notes to standard error as they come, and begin each answer with this text.")
    private String mark = "";

    CommandWorker(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        PrintStream answers = terminal.out().stream();
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        // A plug-in must not read requests.
        System.setIn(InputStream.nullInputStream());

        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> Runtime.getRuntime().halt(CliExit.INTERNAL_ERROR.code()));
        ExecutorService commands = Executors.newSingleThreadExecutor();
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            String[] words = JSON.readValue(line, String[].class);
            commands.execute(() -> answers.println(mark + run(words)));
        }
        return CliExit.HELD.code(); // the program's exit interrupts a command that is under way
    }

    private JsonNode run(String[] words) {
        ByteArrayOutputStream results = new ByteArrayOutputStream();
        ByteArrayOutputStream notes = new ByteArrayOutputStream();
        int exit = Omerta.run(
                new Terminal(channel(results), mark.isEmpty() ? channel(notes) : terminal.err(), COLUMNS), words);
        ProcessPool.endIdle();
        return JSON.createObjectNode()
                .put("exit", exit)
                .put("results", results.toString(StandardCharsets.UTF_8))
                .put("notes", notes.toString(StandardCharsets.UTF_8));
    }

    private static Terminal.Channel channel(OutputStream bytes) {
        return new Terminal.Channel(new PrintStream(bytes, true, StandardCharsets.UTF_8), false, false);
    }
}
