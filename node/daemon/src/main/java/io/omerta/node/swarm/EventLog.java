package io.omerta.node.swarm;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.protocol.job.JobAction;
import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.job.JobSettings;
import io.omerta.protocol.job.TaskState;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records what a job's scheduler was told and what it answered since the job was last opened, so that its decisions can be replayed.
 * It stops at its size limit or at the first error; recovery never reads it. Guarded by its {@link Job}.
 */
final class EventLog {
    static final String FILE = "events.jsonl";
    static final JsonMapper JSON = JsonMapper.builder()
            .addMixIn(JobEvent.class, Named.class)
            .addMixIn(JobAction.class, Named.class)
            .build();

    private static final long CHARACTERS_MAX = 4 << 20;

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
    private interface Named {}

    /** The first line. */
    record Header(JobSettings settings, List<TaskState> saved) {}

    /** Each further line. */
    record Step(long millis, JobEvent event, List<JobAction> actions) {}

    private @Nullable Writer out;
    private long characters;

    void open(Path folder, Header header) {
        try {
            out = Files.newBufferedWriter(folder.resolve(FILE));
            add(header);
        } catch (IOException e) {
            close();
        }
    }

    void add(Record line) {
        try {
            if (out != null) {
                String text = JSON.writeValueAsString(line) + "\n";
                out.write(text);
                characters += text.length();
            }
        } catch (IOException e) {
            close();
        }
        if (characters > CHARACTERS_MAX) {
            close();
        }
    }

    void close() {
        try {
            if (out != null) {
                out.close();
            }
        } catch (IOException e) {
            // The job does not need its recording.
        }
        out = null;
    }
}
