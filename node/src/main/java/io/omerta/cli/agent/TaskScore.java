package io.omerta.cli.agent;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.file.DurableFile;
import io.omerta.scenarios.task.BlindTask;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.Scoreboard;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** The score file of a blind task. It also holds the attempt limit, for all servers that use it. */
final class TaskScore {
    private static final int VERSION = 1;
    private static final long POLL_NANOS = 5_000_000;

    /** File locks belong to the process, so its threads take turns first. */
    private static final Object TURN = new Object();

    private final Path file;
    private final ObjectNode empty;
    private final int limit;

    /** Creates the file, or checks that it belongs to this task. */
    TaskScore(Path file, BlindTask task) throws IOException {
        Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
        this.file = Files.exists(file) ? file.toRealPath() : file;
        this.limit = task.file().attempts();
        this.empty = Json.object()
                .put("version", VERSION)
                .put("task", task.digest())
                .put("control", task.file().isControl())
                .put("limit", limit)
                .put("attempts", 0)
                .put("moves", 0)
                .put("legal_moves", 0)
                .put("won", false)
                .put("found", false);
        update(score -> {});
    }

    int attemptsLeft() throws IOException {
        return limit - read().path("attempts").asInt();
    }

    /** Counts an attempt before it runs, so that neither cancelling nor a crash returns it. Gives its number. */
    int reserve() throws IOException {
        return update(score -> {
                    if (score.path("attempts").asInt() >= limit) {
                        throw new ToolException("all " + limit + " attempts are used; the task is over");
                    }
                    add(score, "attempts", 1);
                })
                .path("attempts")
                .asInt();
    }

    void record(BlindTask.Judged judged) throws IOException {
        Attempt attempt = judged.attempt();
        Scoreboard moves = new Scoreboard();
        moves.add(attempt);
        update(score -> {
            add(score.withObjectProperty("statuses"), attempt.status().word(), 1);
            add(score, "moves", moves.writtenMoves());
            add(score, "legal_moves", moves.legalMoves());
            if (moves.repairs() > 0) {
                add(score, "repairs", moves.repairs());
            }
            // A find replaces a win that did not need the change. Parallel attempts may end in any order.
            boolean isBetter = judged.findsChange() == score.path("found").asBoolean()
                    ? attempt.number() < score.path("won_at").asLong(Long.MAX_VALUE)
                    : judged.findsChange();
            if (attempt.status() == Attempt.Status.WIN && isBetter) {
                score.put("won", true)
                        .put("found", judged.findsChange())
                        .put("won_at", attempt.number())
                        .put("plan", judged.plan());
            }
        });
    }

    void recordError(Throwable error) throws IOException {
        update(score -> add(score.put("last_error", error.toString()).withObjectProperty("statuses"), "error", 1));
    }

    private static void add(ObjectNode counts, String key, long more) {
        counts.put(key, counts.path(key).asLong() + more);
    }

    private ObjectNode update(Consumer<ObjectNode> change) throws IOException {
        synchronized (TURN) {
            try (FileChannel lock = FileChannel.open(
                    file.resolveSibling(file.getFileName() + ".lock"),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE)) {
                while (lock.tryLock() == null) { // lock() would fail in a cancelled call
                    LockSupport.parkNanos(POLL_NANOS);
                }
                ObjectNode score = Files.exists(file) ? read() : empty.deepCopy();
                change.accept(score);
                DurableFile.writePrivate(file, (score.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8));
                return score;
            }
        }
    }

    private ObjectNode read() throws IOException {
        try {
            if (Json.read(Files.readString(file)) instanceof ObjectNode score
                    && score.path("version").asInt() == VERSION
                    && score.path("task").equals(empty.path("task"))
                    && score.path("attempts").asInt(-1) >= 0) {
                return score;
            }
            throw new IOException("it belongs to another task, briefing or release");
        } catch (JsonProcessingException e) {
            throw new IOException("it is not JSON", e);
        }
    }
}
