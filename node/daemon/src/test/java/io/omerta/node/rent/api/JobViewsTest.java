package io.omerta.node.rent.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.swarm.TaskEnd;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JobViewsTest {
    @Test
    void theOutcomeOfALargeJobCountsItsEarlyFailuresToo() {
        JsonNode outcome = JobViews.outcome(IntStream.range(0, 20_000)
                .mapToObj(task -> new TaskEnd(task, "vm", task < 30 ? 4 : 0, 1, 1, false, "", ""))
                .toList());
        assertEquals(
                List.of(20_000, 30, 20),
                List.of(
                        outcome.path("done").asInt(),
                        outcome.path("failed").asInt(),
                        outcome.path("failures").size()));
    }
}
