package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Mistakes;
import io.omerta.node.api.TaskPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredJobTest {
    private static final String FIRST_RELEASE =
            """
            {'id': 'abc', 'count': 2, 'command': 'pwd', 'each': '', 'machines': 1, 'tries': 3, 'micros_max': 9000000,
             'away': false, 'since_millis': 1,
             'machine': {'command': 'request', 'image': 'small', 'cpus': 1, 'memory_bytes': 268435456, 'seconds': 600}}""";

    @TempDir
    private Path folder;

    private JobOrder read(Object json) throws IOException {
        return JobOrder.read(
                Files.writeString(folder.resolve("job.json"), json.toString().replace('\'', '"')));
    }

    @Test
    void aJobOfTheFirstReleaseGetsTheDefaultsOfLaterFields() throws IOException {
        JobOrder order = read(FIRST_RELEASE);

        assertEquals(List.of(TaskPlan.NONE, Submission.NONE), List.of(order.plan(), order.submission()));
        assertEquals(
                List.of(9_000_000L, Long.MAX_VALUE),
                List.of(order.microsMax(), order.machine().microsPerHourMax()));
    }

    @Test
    void whatAClientOfAnEarlierReleaseGotWrongOpensAndKeepsItsRestriction() throws IOException {
        JobOrder order = read(FIRST_RELEASE
                .replace("'cpus': 1", "'cpus': '2', 'allow': 'none', 'network': null, 'colour': 1")
                .replace("'seconds'", "'wait_seconds': -1, 'seconds'")
                .replace("9000000", "-1")
                .replace("'away'", "'filter': {'exclude': '*.key', 'exclude_ignored': true}, 'away'"));

        assertEquals(2, order.machine().cpus());
        assertEquals(0, order.microsMax());
        assertEquals(List.of("none"), order.machine().allow());
        assertEquals(List.of("*.key"), order.filter().exclude());
    }

    @Test
    void everyFieldIsReadAsItWasWritten() throws IOException {
        ObjectNode json = ((ObjectNode) Mistakes.right(StoredJob.class)).put("out", "/out");
        json.withObject("/sources").put("local", "/in");
        JobOrder order = read(json);

        order.write(folder.resolve("again.json"));

        assertEquals(order, JobOrder.read(folder.resolve("again.json")));
        assertEquals(new Submission(1, "/out", "/in", List.of("word"), List.of("word")), order.submission());
    }

    @Test
    void aFieldThatTheNodeItselfWritesIsNeverGuessed() {
        for (Mistakes.Mistake mistake : Mistakes.of(StoredJob.class)) {
            if (!mistake.field().matches("(machine|filter)([.].*)?")
                    && mistake.request().path("micros_max").asLong() != -1) {
                String why = assertThrows(IOException.class, () -> read(mistake.request()))
                        .getMessage();
                assertTrue(why.contains("\"" + mistake.field() + "\""), why);
            }
        }
    }
}
