package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Notices and turns on simulated nodes with two providers. Each rule is shown against its control. */
class SharedProvidersIT {
    private static final String SCENARIO =
            """
            schema_version: 3
            replications: 1
            duration: 3 h
            network: {preset: omerta, nodes: 4, loss: off, overlay: {type: complete}}
            workload:
              type: sessions
              roles: {consumers: [node_0, node_1], providers: [node_2, node_3]}
              balance: 500 cr
              amount: 2 cr
              hourly_rate: 2 cr
              metered:
                job: {consumer: node_0, tasks: 12, work: 3 min, tries: 1, turns: 2 min}
            """;

    private static Map<String, Double> run(String... settings) {
        return Runs.metrics(Runs.run(Runs.scenario(
                SCENARIO,
                Stream.of(settings)
                        .map(setting -> "workload.metered.job." + setting)
                        .toArray(String[]::new))));
    }

    @Test
    void aMemberWaitsForOneTaskWithTurnsAndForTheWholeJobWithout() {
        String others = "others=[{consumer: node_1, at: 4 min, tasks: 1, work: 1 min}]";
        Map<String, Double> turns = run(others);
        assertTrue(turns.get("job.others_wait") < 4, turns::toString);
        assertEquals(List.of(12.0, 0.0), List.of(turns.get("job.done"), turns.get("job.work_lost")));
        assertTrue(run(others, "without=turns").get("job.others_wait") > 13);
    }

    /** A paused VM is deleted after ten minutes and the time that it has run. */
    @Test
    void theVmsOfAMemberThatIsGoneMakeRoomForTheNext() {
        RunOutcome outcome = Runs.run(Runs.scenario(
                SCENARIO,
                "duration=40 min",
                "faults=[{type: crash, at: 3 min, nodes: [node_0]}]",
                "workload.metered.job.others=[{consumer: node_1, at: 5 min, tasks: 1, work: 1 min}]"));
        assertEquals(13, Runs.metrics(outcome).get("job.others_wait"), 2);
        String unmet = Runs.unmet(outcome.result()).toString();
        assertTrue(unmet.contains("without 12 of 13 tasks"), unmet);
        assertEquals("job.others_wait", outcome.result().highlights().lead().get(0));
    }

    @Test
    void aMemberWithAJobOfItsOwnStillProvides() {
        Map<String, Double> metrics = run("others=[{consumer: node_2, at: 30 min, tasks: 1, work: 1 min}]");
        assertEquals(List.of(2.0, 0.0), List.of(metrics.get("job.machines"), metrics.get("sessions.ended.no_machine")));
    }

    @Test
    void theVmOfAProviderThatAbusesNoticesEndsNoWait() {
        Map<String, Double> metrics = run(
                "others=[{consumer: node_1, at: 15 min, tasks: 1, work: 1 min}]",
                "bad_providers={share: 0.5, kinds: [abuses-notices], breaks_after: 1 min}",
                "without=turns");
        assertTrue(metrics.get("job.others_wait") > 13, metrics::toString);
    }

    @Test
    void aConsumersJobsStartInTheOrderOfTheirSubmission() {
        Map<String, Double> metrics = run(
                "tasks=2",
                "others=[{consumer: node_0, at: 2 min, tasks: 2, work: 5 min},"
                        + " {consumer: node_0, at: 1 min, tasks: 2, work: 1 min}]");
        // The short job waits two minutes and the long one two more; the other way round they would wait one and seven.
        assertTrue(metrics.get("job.others_wait_max") < 5, metrics::toString);
    }

    @Test
    void ownersWhoTakeTheirComputersBackCostNoWorkUnlessTheirNoticesGoUnheard() {
        String owners = "taken_back={after: 6 min, for: 1 min}";
        Map<String, Double> heard = run(owners, "checkpoint=2 min");
        assertTrue(heard.get("job.notices") >= 2, heard::toString);
        assertEquals(List.of(12.0, 0.0), List.of(heard.get("job.done"), heard.get("job.machines_lost")));
        assertEquals(0, heard.get("job.work_lost"), 1e-3);
        assertTrue(run(owners, "checkpoint=2 min", "without=notices").get("job.failed") > 0);
    }

    @Test
    void theRecordCutsTheIncomeOfAProviderThatAbusesNotices() {
        String abuser = "bad_providers={share: 0.5, kinds: [abuses-notices], breaks_after: 1 min}";
        Map<String, Double> recorded = run(abuser);
        assertEquals(12, recorded.get("job.done"));
        assertTrue(2 * recorded.get("job.abuser_income")
                < run(abuser, "without=notice-record").get("job.abuser_income"));
    }
}
