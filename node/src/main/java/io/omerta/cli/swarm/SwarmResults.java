package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.JobRequests;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.PeerNames;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.swarm.JobFolder;
import io.omerta.node.swarm.ResultFiles;
import io.omerta.node.swarm.ResultFolder;
import io.omerta.node.swarm.TaskTable;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Follows a job and brings out what its tasks have written, in their order. */
final class SwarmResults {
    private static final long POLL_MILLIS = 300;
    private static final long RESTART_MILLIS_MAX = 120_000;
    private static final int NAMED_MAX = 20;
    private static final long SETTLING_MILLIS_MAX = 10_000;

    private final Terminal terminal;
    private final MachineDeskOptions desk;
    private final @Nullable Path out;
    private final NavigableMap<Integer, JsonNode> ends = new TreeMap<>();

    /** Where output files go; null if the job has none. */
    private @Nullable Path outputs;

    private final PeerNames names;
    private long lines;
    private int printed;
    private final JobProgress shown;

    /** @param out folder for the results; null if they are printed */
    SwarmResults(Terminal terminal, MachineDeskOptions desk, @Nullable Path out) {
        this.terminal = terminal;
        this.desk = desk;
        this.out = out;
        this.shown = new JobProgress(terminal, System::nanoTime);
        this.names = desk.folder().names();
        if (out != null) {
            try {
                Files.createDirectories(out);
            } catch (IOException e) {
                throw new InvalidInputException("--out: " + out + " is not a folder, and cannot be created");
            }
        }
    }

    /** Refuses a folder with results of another job than this one, which is missing if it is yet to be submitted. */
    void requireFreeFolder(Supplier<JsonNode> job) {
        useFolder(job, ResultFolder::requireFree);
    }

    private interface FolderUse {
        void accept(ResultFolder folder, String job, List<String> earlier) throws IOException;
    }

    private void useFolder(Supplier<JsonNode> job, FolderUse use) {
        if (out == null) {
            return;
        }
        JsonNode view = job.get();
        try {
            use.accept(
                    new ResultFolder(out),
                    view.path("id").asText(),
                    view.path("result_folders")
                            .valueStream()
                            .map(JsonNode::asText)
                            .toList());
        } catch (IOException e) {
            throw new InvalidInputException("--out: " + FileTrouble.describe(e), e);
        }
    }

    /** Asks again while the node starts anew: the job goes on then. */
    private JsonNode look(String id) throws InterruptedException {
        long waited = 0;
        while (true) {
            try {
                return desk.ask(new JobRequests.ViewJob(id, ends.size(), lines));
            } catch (NodeRefusedException e) {
                if (!(e.getCause() instanceof IOException)) {
                    throw e; // it has answered
                }
                if (waited == 0) {
                    terminal.err().println("the node does not answer; the job goes on when it does again");
                }
                if (waited > RESTART_MILLIS_MAX) {
                    throw e;
                }
                Thread.sleep(1_000);
                waited += 1_000;
                lines = 0; // it counts them anew
            }
        }
    }

    private void take(JsonNode view, ProgressLine progress) {
        view.path("lines")
                .valueStream()
                .map(JsonNode::asText)
                .forEach(line -> progress.println(DeskClient.printable(names.annotate(line))));
        lines = view.path("lines_ever").asLong();
        view.path("ends").forEach(end -> ends.put(end.path("task").asInt(), end));
        String waitingFor =
                DeskClient.printable(names.annotate(view.path("waiting_for").asText()));
        shown.show(view, ends.size(), waitingFor, progress);
    }

    /** Waits until the machines have all that is to be done; gives false if the job is ended before. */
    boolean awaitDeparture(String id) throws InterruptedException {
        try (ProgressLine progress = new ProgressLine(terminal)) {
            while (true) {
                JsonNode view = look(id);
                take(view, progress);
                String state = view.path("state").asText();
                // A node that was not restarted since an upgrade tells only the second.
                if (!state.equals("running")
                        || view.path("handed_over").asBoolean()
                        || view.path("goes_on_alone").asBoolean()) {
                    return !state.equals("ended");
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    /** The command that fetches a job's results. */
    String command(String id) {
        return "omerta swarm results " + id + (out == null ? "" : " --out " + out);
    }

    /** Says how to go on after {@link #awaitDeparture}; returns the exit code. */
    int detach(String id, boolean departed) {
        terminal.err()
                .println(
                        departed
                                ? "next: " + command(id)
                                : "the job has ended before its VMs had all tasks; what was done is kept: omerta swarm results "
                                        + id);
        terminal.out().println(id);
        return (departed ? CliExit.HELD : CliExit.INCONCLUSIVE).code();
    }

    /** How many tasks of a job have brought a result, which a node of an earlier release tells only by their ends. */
    static int done(JsonNode view) {
        if (view.has("done")) {
            return view.path("done").asInt();
        }
        int done = 0;
        for (JsonNode end : view.path("ends")) {
            done += hasResult(end) ? 1 : 0;
        }
        return done;
    }

    /** Waits for the end of a job; gives how it stands then. */
    JsonNode follow(String id) throws InterruptedException {
        JsonNode view;
        try (ProgressLine progress = new ProgressLine(terminal)) {
            while (true) {
                JsonNode latest = look(id);
                view = latest;
                useFolder(() -> latest, ResultFolder::claim);
                take(view, progress);
                // The node must be done with the folder before the owner, or a script, uses it.
                boolean isOver = !view.path("state").asText().equals("running")
                        && !view.path("writing_out").asBoolean();
                if (view.path("has_outputs").asBoolean()) {
                    outputs = out == null ? Path.of("job-" + view.path("id").asText()) : out;
                }
                bringOut(Path.of(view.path("results").asText()), isOver, progress);
                if (isOver) {
                    break;
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
        for (long waited = 0;
                !view.path("settled").asBoolean(true) && waited < SETTLING_MILLIS_MAX;
                waited += POLL_MILLIS) {
            Thread.sleep(POLL_MILLIS);
            view = look(id);
        }
        return view;
    }

    /** What comes later waits for what comes first, as long as that may still come. */
    private void bringOut(Path results, boolean isOver, ProgressLine progress) {
        for (; ends.containsKey(printed) || (isOver && ends.higherKey(printed) != null); printed++) {
            if (hasResult(ends.get(printed))) {
                progress.close();
                try {
                    bringOut(results, printed);
                } catch (IOException e) {
                    throw new InvalidInputException("the results of task " + printed + " cannot be written: "
                            + FileTrouble.reason(e) + "; they stay in " + results);
                }
            }
        }
    }

    private void bringOut(Path results, int task) throws IOException {
        Path folder = out == null ? outputs : out;
        if (folder != null) {
            ResultFiles.copyTask(new JobFolder(results), task, Files.createDirectories(folder));
        }
        if (out == null) {
            for (String kind : List.of(".out", ".err")) {
                PrintStream stream = (kind.equals(".out") ? terminal.out() : terminal.err()).stream();
                Files.copy(results.resolve(task + kind), stream);
                if (stream.checkError()) {
                    throw new IOException("the disk of the output is full, or nobody reads it");
                }
            }
        }
    }

    /** Says what came of a job; gives the exit code for all of it. */
    int conclude(JsonNode view) {
        List<String> failed = new ArrayList<>();
        List<String> twice = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (int task = 0; task < view.path("tasks").asInt(); task++) {
            JsonNode end = ends.get(task);
            if (end == null || end.path("given_up").asBoolean()) {
                missing.add("" + task);
            } else if (end.path("exit_code").asInt() != 0) {
                failed.add(task + " (exit status " + end.path("exit_code").asInt() + ")");
            } else if (!end.path("problem").asText().isEmpty()) {
                failed.add("" + task);
            }
            if (end != null && end.path("begun").asInt() > 1) {
                twice.add("" + task);
            }
        }
        if (out != null) {
            JobTables.writeTasks(out.resolve(TaskTable.FILE), ends.values(), names);
        }
        ends.values().stream()
                .filter(end -> !end.path("problem").asText().isEmpty())
                .limit(NAMED_MAX)
                .forEach(end -> terminal.err()
                        .println("task " + end.path("task").asInt() + ": "
                                + DeskClient.printable(
                                        names.annotate(end.path("problem").asText()))));
        tell(failed, "failed");
        tell(missing, "brought no result");
        tell(twice, "may have run more than once");
        if (!view.path("stopped_because").asText().isEmpty()) {
            terminal.err()
                    .println("stopped: "
                            + DeskClient.printable(view.path("stopped_because").asText()));
        }
        keepPartial(view, missing);
        if (outputs != null) {
            terminal.err().println("output files: " + outputs.resolve("TASK"));
        }
        JobTables.providers(view, names).forEach(terminal.err()::println);
        if (!missing.isEmpty() || !failed.isEmpty()) {
            String id = view.path("id").asText();
            terminal.err().println("next: omerta swarm logs " + id + " TASK, or omerta swarm retry " + id);
        }
        terminal.err()
                .println(view.path("tasks").asInt() - missing.size() + " of "
                        + view.path("tasks").asInt() + " tasks done, "
                        + (failed.isEmpty() ? "" : failed.size() + " of them failed, ") + "for " + cost(view));
        return (!missing.isEmpty() ? CliExit.INCONCLUSIVE : !failed.isEmpty() ? CliExit.VIOLATED : CliExit.HELD).code();
    }

    private static String cost(JsonNode view) {
        return view.path("credits").asText() + " credits"
                + (view.path("settled").asBoolean() ? "" : " in receipts so far; a session is not closed yet");
    }

    private void keepPartial(JsonNode view, List<String> missing) {
        Path folder = out == null ? outputs : out;
        if (folder == null || missing.isEmpty()) {
            return;
        }
        Path partial = folder.resolve("partial");
        try {
            if (ResultFiles.copyPartial(
                    new JobFolder(Path.of(view.path("results").asText())), Set.copyOf(missing), partial)) {
                terminal.err().println("partial output: " + partial);
            }
        } catch (IOException e) {
            throw InvalidInputException.ofFile(partial + " cannot be written", e);
        }
    }

    private static boolean hasResult(@Nullable JsonNode end) {
        return end != null && !end.path("given_up").asBoolean();
    }

    private void tell(List<String> tasks, String what) {
        if (!tasks.isEmpty()) {
            terminal.err()
                    .println("tasks that " + what + ": "
                            + String.join(", ", tasks.subList(0, Math.min(NAMED_MAX, tasks.size())))
                            + (tasks.size() > NAMED_MAX ? " and " + (tasks.size() - NAMED_MAX) + " more" : ""));
        }
    }
}
