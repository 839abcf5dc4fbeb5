package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.JobRequests;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.shell.GuestFiles;
import io.omerta.node.rent.shell.Streams;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.swarm.JobFolder;
import io.omerta.node.swarm.TaskLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** What a job's tasks have written, read from the node's folder: as one table, or as the log of one task. */
public final class JobOutput {
    private static final int FILES_SHOWN = 5;

    private final JsonNode view;
    private final JobFolder folder;

    private JobOutput(JsonNode view) {
        this.view = view;
        this.folder = new JobFolder(Path.of(view.path("results").asText()));
    }

    /** The job as it is now. */
    public static JobOutput of(Path socket, String job) throws IOException {
        return new JobOutput(DeskClient.ask(socket, new JobRequests.ViewJob(job, 0, Long.MAX_VALUE)));
    }

    /** The {@code rows} in the order of the tasks, and {@code next} if more follow. */
    public ObjectNode table(JobRequests.JobTable request) throws IOException {
        if (request.rows() < 1
                || request.rows() > JobRequests.JobTable.ROWS_MAX
                || request.bytes() > JobRequests.JobTable.BYTES_MAX) {
            throw new RentException("a table has 1 to " + JobRequests.JobTable.ROWS_MAX + " rows, with up to "
                    + JobRequests.JobTable.BYTES_MAX + " bytes of each stream");
        }
        List<JsonNode> ends = view.path("ends")
                .valueStream()
                .filter(end -> task(end) >= request.from() && !(request.failedOnly() && hasSucceeded(end)))
                .sorted(Comparator.comparingInt(JobOutput::task))
                .toList();
        ObjectNode table = JsonNodeFactory.instance.objectNode();
        ArrayNode rows = table.putArray("rows");
        for (JsonNode end : ends) {
            if (rows.size() == request.rows()) {
                return table.put("next", task(end));
            }
            rows.add(row(end, request.bytes()));
        }
        return table;
    }

    private static int task(JsonNode end) {
        return end.path("task").asInt();
    }

    private static boolean hasSucceeded(JsonNode end) {
        return end.path("exit_code").asInt() == 0
                && end.path("problem").asText().isEmpty();
    }

    private static OptionalInt exitCode(JsonNode end) {
        return end.path("given_up").asBoolean()
                ? OptionalInt.empty()
                : OptionalInt.of(end.path("exit_code").asInt());
    }

    private ObjectNode row(JsonNode end, int bytes) throws IOException {
        ObjectNode row = JsonNodeFactory.instance
                .objectNode()
                .put("task", task(end))
                .put("argument", end.path("argument").asText());
        exitCode(end).ifPresent(code -> row.put("exit_code", code));
        row.put("problem", end.path("problem").asText())
                .put("output", tail(folder.results().resolve(task(end) + ".out"), bytes))
                .put("error_output", tail(folder.results().resolve(task(end) + ".err"), bytes));
        ObjectNode sizes = row.putObject("files");
        Path outputs = folder.outputs(task(end));
        if (Files.isDirectory(outputs)) {
            try (Stream<Path> all = Files.walk(outputs)) {
                List<Path> files = all.filter(Files::isRegularFile).sorted().toList();
                files.stream()
                        .limit(FILES_SHOWN)
                        .forEach(file -> sizes.put(
                                outputs.relativize(file).toString(),
                                file.toFile().length()));
                if (files.size() > FILES_SHOWN) {
                    row.put("more_files", files.size() - FILES_SHOWN);
                }
            }
        }
        return row;
    }

    private static String tail(Path file, int bytesMax) throws IOException {
        long skipped = Math.max(0, file.toFile().length() - bytesMax);
        String text = new String(piece(file, skipped, bytesMax).bytes(), StandardCharsets.UTF_8);
        return skipped == 0 ? text : "..." + text.replaceFirst("^\uFFFD{1,3}", "");
    }

    private static GuestFiles.Piece piece(Path file, long offset, int bytesMax) throws IOException {
        byte[] content = Files.exists(file) ? ImageStore.read(file, offset, bytesMax) : new byte[0];
        return new GuestFiles.Piece(
                offset, ByteBuffer.wrap(content), file.toFile().length());
    }

    /** @param attempt 0 until the task has written anything */
    public record Log(int attempt, Streams streams) {}

    public Log log(JobRequests.JobLog request, int bytesMax) throws IOException {
        if (request.task() >= view.path("tasks").asInt()) {
            throw new RentException("there is no task " + request.task() + "; the job has tasks 0 to "
                    + (view.path("tasks").asInt() - 1));
        }
        Optional<JsonNode> end = view.path("ends")
                .valueStream()
                .filter(each -> task(each) == request.task())
                .findAny();
        List<TaskLog> logs = TaskLog.all(folder).stream()
                .filter(log -> log.task() == request.task())
                .toList();
        int attempt = logs.isEmpty() ? 0 : logs.getLast().attempt();
        boolean isSame = request.attempt() == 0 || request.attempt() == attempt;
        GuestFiles.Piece[] pieces = new GuestFiles.Piece[2];
        long[] offsets = {isSame ? request.offset() : 0, isSame ? request.errorOffset() : 0};
        Arrays.setAll(pieces, stream -> new GuestFiles.Piece(offsets[stream], ByteBuffer.allocate(0), 0));
        for (TaskLog log : logs) {
            if (log.attempt() == attempt) {
                int stream = log.isError() ? 1 : 0;
                pieces[stream] = piece(log.file(), offsets[stream], bytesMax);
            }
        }
        boolean isRunning = end.isEmpty() && view.path("state").asText().equals("running");
        return new Log(
                attempt,
                new Streams(isRunning, end.map(JobOutput::exitCode).orElse(OptionalInt.empty()), pieces[0], pieces[1]));
    }
}
