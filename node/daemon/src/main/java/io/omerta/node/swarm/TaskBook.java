package io.omerta.node.swarm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.protocol.job.TaskState;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The journal of a job, in JSON lines: the states of its tasks, and what its providers did. A line that a crash has cut off had no
 * consequences. Guarded by its {@link Job}.
 */
final class TaskBook implements Closeable {
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** Not a channel, which an interrupted thread would close for all. */
    private final FileOutputStream journal;

    private final Map<Integer, TaskState> states = new LinkedHashMap<>();
    private final ProviderTally tally = new ProviderTally();
    private final StringBuilder unwritten = new StringBuilder();

    /** @param file created if it is missing */
    TaskBook(int count, int tries, Path file) throws IOException {
        if (Files.exists(file)) {
            read(file, count, new EarlierJournal(tries, new JobFolder(file.resolveSibling("results"))));
        }
        this.journal = new FileOutputStream(file.toFile(), true);
    }

    private void read(Path file, int count, EarlierJournal earlier) throws IOException {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode entry;
                try {
                    entry = JSON.readTree(line);
                } catch (JsonProcessingException cut) {
                    continue;
                }
                int task = entry.path("task").asInt(-1);
                if (entry.has("state")) {
                    put(JSON.treeToValue(entry.path("state"), TaskState.class));
                } else if (entry.has("tally")) {
                    tally.add(JSON.treeToValue(entry.path("tally"), ProviderTally.Entry.class));
                } else if (task >= 0 && task < count) {
                    put(earlier.apply(states.get(task), entry));
                }
            }
        }
    }

    private void put(TaskState state) {
        TaskState before = states.get(state.task());
        if (before != null && before.end() == null) {
            states.remove(state.task());
        }
        states.put(state.task(), state);
    }

    /** Durable after the next {@link #sync}. */
    void save(TaskState state) {
        put(state);
        append("state", state);
    }

    /** Durable after the next {@link #sync}. */
    void count(ProviderTally.Entry entry) {
        tally.add(entry);
        append("tally", entry);
    }

    private void append(String key, Record value) {
        unwritten
                .append(JSON.createObjectNode().<JsonNode>set(key, JSON.valueToTree(value)))
                .append('\n');
    }

    /** May be called again after a failure. */
    void sync() throws IOException {
        if (!unwritten.isEmpty()) {
            journal.write(("\n" + unwritten).getBytes(StandardCharsets.UTF_8)); // the last line may be cut off
            journal.getFD().sync();
            unwritten.setLength(0);
        }
    }

    /** Of the tasks that have begun. Those that have ended are in the order of their ends, by which clients count. */
    List<TaskState> states() {
        return List.copyOf(states.values());
    }

    TaskState state(int task) {
        return Objects.requireNonNull(states.get(task));
    }

    List<ProviderSummary> providers() {
        return tally.summaries();
    }

    @Override
    public void close() throws IOException {
        journal.close();
    }
}
