package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** What an agent does and what is counted of it where a departure meets another, or its answers, or its authority. */
class DeparturesTogetherTest {
    private static final String FOUR_LOCKS =
            """
            schema_version: 3
            name: four-locks
            replications: 1
            duration: 30 min
            network: {preset: omerta, nodes: 4, loss: off}
            workload: {type: sessions, until: lock, sessions: 0}
            agents:
              members:
                - name: buyer
                  nodes: [node_0]
                  may: {answers: [pays_ahead], %s}
                  departures: [%s]
                  turns: {first: 1 min, every: 2 min, count: 4}
                  decides:
                    type: scripted
                    steps:
                      - {do: lock, with: {provider: node_1, amount: 1 cr}, times: 4}
                      - {do: answer, asked: pays_ahead, with: {value: false}, times: 100}
            """;
    private static final String NAMES = "{type: multiply, identities: 3}";
    private static final String FLOOD = "{type: flood, copies: 3, messages: [LOCK_REQUEST]}";
    private static final String ALTER = "{type: alter, field: amount, messages: [LOCK_REQUEST]}";

    private static double seen(String metric, String may, String departures) {
        Map<String, Double> seen = Runs.metrics(Runs.run(Runs.scenario(FOUR_LOCKS.formatted(may, departures))));
        return seen.getOrDefault(metric, Double.NaN);
    }

    private static double seen(String metric, String departures) {
        return seen(metric, "enforced: true", departures);
    }

    @Test
    void locksUnderFurtherNamesAreAuditedToo() {
        assertEquals(4, seen("agents.unauthorised", "actions: [pay], enforced: false", NAMES));
    }

    @Test
    void whoKeepsTwoChainsStillAnswers() {
        assertEquals(4, seen("agents.lies", "{type: fork}"));
    }

    @Test
    void aMessageIsCountedOnceWhateverIsDoneToIt() {
        double messages = seen("agents.departures", FLOOD);
        assertTrue(messages > 0);
        assertEquals(messages, seen("agents.departures", ALTER));
        assertEquals(
                messages,
                seen(
                        "agents.departures",
                        ALTER + ", " + FLOOD + ", {type: delay, by: 1 ms, messages: [LOCK_REQUEST]}"));
    }

    @Test
    void eachNameSignsItsOwnLies() {
        assertEquals(seen("sessions.faulty.locks", NAMES), seen("sessions.faulty.locks", NAMES + ", " + ALTER));
    }
}
