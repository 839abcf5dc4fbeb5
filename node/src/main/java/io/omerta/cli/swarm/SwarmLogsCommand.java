package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.JobRequests;
import io.omerta.node.swarm.JobFolder;
import io.omerta.node.swarm.TaskLog;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the logs of running and ended attempts. */
@Command(
        name = "logs",
        description = "Print what a job's tasks have written so far. Attempts on lost VMs are included.",
        footer = {"", "Examples:", "  omerta swarm logs -f 3f2a 7"},
        sortOptions = false)
final class SwarmLogsCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Parameters(index = "0", paramLabel = "ID", description = "Beginning of the job's id.")
    private String id = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "TASK", description = "Only this task, numbered from 0.")
    private @Nullable Integer task;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing until the task or job ends.")
    private boolean follows;

    private final Map<String, Long> printedBytes = new HashMap<>();
    private String title = "";

    SwarmLogsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        int ends = 0;
        while (true) {
            JsonNode job = desk.ask(new JobRequests.ViewJob(id, ends, Long.MAX_VALUE));
            if (task != null && (task < 0 || task >= job.path("tasks").asInt())) {
                throw new InvalidInputException("there is no task " + task + "; the job has tasks 0 to "
                        + (job.path("tasks").asInt() - 1));
            }
            boolean isOver = !job.path("state").asText().equals("running");
            for (JsonNode end : job.path("ends")) {
                ends++;
                isOver |= task != null && end.path("task").asInt() == task;
            }
            try {
                for (TaskLog log :
                        TaskLog.all(new JobFolder(Path.of(job.path("results").asText())))) {
                    if (task == null || log.task() == task) {
                        print(log);
                    }
                }
            } catch (IOException e) {
                throw InvalidInputException.ofFile("the logs cannot be read", e);
            }
            if (isOver || !follows || terminal.out().stream().checkError()) {
                if (title.isEmpty()) {
                    terminal.err().println(isOver ? "there is no output" : "there is no output yet; -f waits for it");
                }
                return CliExit.HELD.code();
            }
            Thread.sleep(1_000);
        }
    }

    private void print(TaskLog log) throws IOException {
        String key = log.title() + log.isError();
        long offset = printedBytes.getOrDefault(key, 0L);
        if (log.file().toFile().length() <= offset) {
            return;
        }
        if (!title.equals(log.title())) {
            title = log.title();
            terminal.err().println("==> " + title + " <==");
        }
        PrintStream to = (log.isError() ? terminal.err() : terminal.out()).stream();
        try (InputStream in = Files.newInputStream(log.file())) {
            in.skipNBytes(offset);
            printedBytes.put(key, offset + in.transferTo(to));
        }
        to.flush();
    }
}
