package io.omerta.node.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.ops.OwnersSocket;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.swarm.JobFolder;
import io.omerta.node.swarm.TaskLog;
import io.omerta.node.swarm.TaskTable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The node's batch jobs on its page: progress, logs, results and stop. */
final class PageJobs {
    private static final int JOBS_MAX = 50;
    private static final int ATTEMPTS_SHOWN = 5;
    private static final int LOG_BYTES_MAX = 16 << 10;

    /** The ends of so many tasks fit the heap beside a node. */
    private static final int ENDS_MAX = 10_000;

    private final NodeFolder folder;

    /** One download at a time fits the heap. */
    private final Object downloading = new Object();

    /** Of the jobs last listed, so that a job that is over is read once. */
    private Map<String, ObjectNode> outcomes = Map.of();

    PageJobs(NodeFolder folder) {
        this.folder = folder;
    }

    Map<String, Call.Handler> calls() {
        return Map.of(
                "jobs",
                call -> list(),
                "job",
                this::detail,
                "job_stop",
                call -> summary(ask(DeskClient.command("job_end").put("id", call.text("id")))),
                "job_results",
                this::results);
    }

    /** Those that run first, then the newest. */
    private synchronized JsonNode list() throws IOException {
        JsonNode all = ask(DeskClient.command("job_list")).path("jobs");
        ObjectNode answer = JsonNodeFactory.instance.objectNode().put("count", all.size());
        ArrayNode jobs = answer.putArray("jobs");
        Map<String, ObjectNode> counted = new HashMap<>();
        for (JsonNode job : all.valueStream()
                .sorted(Comparator.comparing(PageJobs::runs)
                        .thenComparing(each -> each.path("since").asText())
                        .reversed())
                .limit(JOBS_MAX)
                .toList()) {
            ObjectNode row = summary(job);
            if (!runs(job)) {
                String run = job.path("id").asText() + " " + job.path("done") + " " + job.path("lines_ever");
                ObjectNode known = outcomes.get(run);
                counted.put(run, known != null ? known : outcome(job).retain("done", "failed"));
                row.setAll(counted.get(run));
            }
            jobs.add(row);
        }
        outcomes = counted;
        return answer;
    }

    private static boolean runs(JsonNode job) {
        return job.path("state").asText().equals("running");
    }

    private static ObjectNode summary(JsonNode job) {
        return job.<ObjectNode>deepCopy()
                .retain(
                        "id",
                        "state",
                        "since",
                        "command",
                        "tasks",
                        "done",
                        "running",
                        "waiting_for",
                        "stopped_because",
                        "credits");
    }

    private ObjectNode outcome(JsonNode job) throws IOException {
        return (ObjectNode)
                ask(DeskClient.command("job_outcome").put("id", job.path("id").asText()));
    }

    private JsonNode view(String id, int endsSkipped) throws IOException {
        return ask(
                DeskClient.command("job").put("id", id).put("ends", endsSkipped).put("lines", Long.MAX_VALUE));
    }

    /** The logs are those of one {@code task}, or of the last attempts. */
    private synchronized JsonNode detail(Call call) throws IOException {
        JsonNode job = view(call.text("id"), Integer.MAX_VALUE);
        ObjectNode answer = summary(job).setAll(outcome(job));
        String task = call.text("task");
        List<TaskLog> logs = TaskLog.all(files(job)).stream()
                .filter(log -> task.isEmpty() || task.equals(Integer.toString(log.task())))
                .filter(log -> log.file().toFile().length() > 0)
                .toList();
        ArrayNode shown = answer.putArray("logs");
        for (TaskLog log : logs.subList(Math.max(0, logs.size() - 2 * ATTEMPTS_SHOWN), logs.size())) {
            try (InputStream in = Files.newInputStream(log.file())) {
                long skipped = Math.max(0, Files.size(log.file()) - LOG_BYTES_MAX);
                in.skipNBytes(skipped);
                shown.addObject()
                        .put("title", log.title())
                        .put("is_error", log.isError())
                        .put("is_cut", skipped > 0)
                        .put("text", new String(in.readNBytes(LOG_BYTES_MAX), StandardCharsets.UTF_8));
            } catch (NoSuchFileException replacedByARetry) {
                // The next look finds the new one.
            }
        }
        return answer.put("more_logs", logs.size() > shown.size());
    }

    private static JobFolder files(JsonNode job) {
        return new JobFolder(Path.of(job.path("results").asText()));
    }

    private JsonNode results(Call call) throws IOException {
        JsonNode job = view(call.text("id"), Integer.MAX_VALUE);
        String instead = "run \"omerta swarm results " + job.path("id").asText() + " --out DIR\"";
        if (outcome(job).path("done").asInt() > ENDS_MAX) {
            throw new RentException("the page downloads the results of up to " + ENDS_MAX + " tasks; " + instead);
        }
        Path table = Files.createTempFile(OwnersSocket.folderOf(folder.machineSocket()), "tasks", ".csv");
        try {
            synchronized (downloading) {
                archive(view(job.path("id").asText(), 0), table, instead).write(call.download());
            }
        } finally {
            Files.deleteIfExists(table);
        }
        return job;
    }

    /** The results and saved outputs of the tasks, named as by {@code omerta swarm results}, and all logs. */
    private ResultArchive archive(JsonNode job, Path table, String instead) throws IOException {
        Map<Integer, JsonNode> ends = new TreeMap<>();
        job.path("ends").forEach(end -> ends.put(end.path("task").asInt(), end));
        TaskTable.write(table, ends.values().stream(), folder.names()::ofShortId);
        JobFolder files = files(job);
        ResultArchive archive = new ResultArchive(instead);
        archive.add(TaskTable.FILE, table);
        archive.add("logs", files.logs());
        for (int task = 0; task < job.path("tasks").asInt(); task++) {
            archive.add("partial/" + task, files.partialOutputs(task));
        }
        for (int task : ends.keySet()) {
            for (String suffix : List.of("", ".out", ".err")) {
                archive.add(task + suffix, files.results().resolve(task + suffix));
            }
        }
        return archive;
    }

    private JsonNode ask(JsonNode request) throws IOException {
        return DeskClient.ask(folder.machineSocket(), request);
    }
}
