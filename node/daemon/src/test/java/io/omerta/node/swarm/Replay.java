package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.protocol.job.JobAction;
import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.job.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Feeds the recorded events of a live job to a new scheduler. */
final class Replay {
    private Replay() {}

    static void assertSameActions(Path job) throws IOException {
        JsonMapper json = EventLog.JSON
                .rebuild()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES) // derived values are recorded too
                .registerSubtypes(JobEvent.class.getPermittedSubclasses())
                .registerSubtypes(JobAction.class.getPermittedSubclasses())
                .build();
        List<String> lines = Files.readAllLines(job.resolve(EventLog.FILE));
        EventLog.Header header = json.readValue(lines.get(0), EventLog.Header.class);
        Scheduler scheduler = new Scheduler(header.settings(), header.saved());
        for (String line : lines.subList(1, lines.size())) {
            EventLog.Step step = json.readValue(line, EventLog.Step.class);
            assertEquals(step.actions(), scheduler.on(step.millis(), step.event()), line);
        }
        assertTrue(scheduler.status().isOver(), "the recording reaches the end of the job");
    }
}
