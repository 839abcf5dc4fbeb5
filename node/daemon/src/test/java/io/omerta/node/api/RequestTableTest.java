package io.omerta.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.JobRequests.RetryJob;
import io.omerta.node.api.JobRequests.SubmitJob;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestTableTest {
    private static final String JOB =
            """
            {'command': 'job_submit', 'line': 'true', 'count': 1, 'machines': 1, 'tries': 1,
             'machine': {'image': 'small', 'cpus': 1, 'memory_bytes': 268435456, 'seconds': 600}}""";

    private static JsonNode json(String text) throws IOException {
        return new JsonMapper().readTree(text.replace('\'', '"'));
    }

    private static String refusal(String text) {
        return assertThrows(InvalidRequestException.class, () -> Commands.read(json(text)))
                .getMessage();
    }

    @Test
    void everyRequestIsInTheTable() {
        assertEquals(
                Stream.of(NodeRequests.class, LedgerRequests.class, VmRequests.class, JobRequests.class)
                        .flatMap(group -> Stream.of(group.getClasses()))
                        .filter(Request.class::isAssignableFrom)
                        .collect(Collectors.toSet()),
                Set.copyOf(Commands.all().values()));
    }

    @Test
    void everyFieldOfEveryRequestSurvivesItsRecord() {
        Commands.all().forEach((command, type) -> {
            ObjectNode request = ((ObjectNode) Mistakes.right(type)).put("command", command);

            assertEquals(
                    request.toString(),
                    reordered(Commands.write(Commands.read(request)), request).toString());
        });
    }

    /** As text, which makes no difference between kinds of integers, or between bytes and their Base64. */
    private static ObjectNode reordered(ObjectNode json, ObjectNode like) {
        ObjectNode ordered = json.objectNode();
        like.forEachEntry((name, value) -> ordered.set(
                name, value.isObject() ? reordered((ObjectNode) json.get(name), (ObjectNode) value) : json.get(name)));
        json.forEachEntry(ordered::putIfAbsent);
        return ordered;
    }

    @Test
    void fieldsThatAreLeftOutHaveTheirDefaults() throws IOException {
        SubmitJob job = (SubmitJob) Commands.read(json(JOB));

        assertEquals(
                List.of(Long.MAX_VALUE, Long.MAX_VALUE),
                List.of(job.microsMax(), job.machine().microsPerHourMax()));
        assertEquals(List.of(TaskPlan.NONE, JobPolicy.NONE), List.of(job.plan(), job.policy()));
    }

    @Test
    void aRetryHasOnlyTheFieldsThatChange() throws IOException {
        RetryJob retry = (RetryJob) Commands.read(json("{'command': 'job_retry', 'id': 'ab', 'machine': {'cpus': 2}}"));

        assertEquals(new RetryJob("ab", false, Map.of("machine", json("{'cpus': 2}"))), retry);
    }

    @Test
    void aRefusalNamesTheFieldAndWhatIsAllowed() {
        assertEquals(
                "\"machine.from\" must be a list, not a string",
                refusal(JOB.replace("'cpus'", "'from': '00112233aabbccdd', 'cpus'")));
        assertEquals(
                "\"machine.cpus\" is missing; it must be an integer of 32 bits",
                refusal(JOB.replace("'cpus': 1,", "")));
        assertEquals(
                "there is no field \"second\" (did you mean \"seconds\"?); the fields are id, seconds, micros_per_hour_max",
                refusal("{'command': 'extend', 'id': 'ab', 'second': 60}"));
        assertEquals(
                "this node knows no command \"statsu\" (did you mean \"status\"?)", refusal("{'command': 'statsu'}"));
        assertTrue(refusal("{'command': 'exec', 'id': 'ab', 'line': 'cat', 'input': '?'}")
                .startsWith("\"input\" cannot be read"));
        assertTrue(refusal("{'command': 'status', 'api': '1'}").startsWith("\"api\""));
        assertEquals(
                "\"seconds\" must be an integer of 64 bits, not 9223372036854775808",
                refusal("{'command': 'extend', 'id': 'ab', 'seconds': 9223372036854775808}"));
        assertTrue(refusal("[]").contains("\"command\""));
    }

    @Test
    void aRecordMayRefuseAValue() {
        assertTrue(refusal(JOB.replace("'line'", "'policy': {'verify': 2}, 'line'"))
                .contains("a share from 0 to 1"));
    }
}
