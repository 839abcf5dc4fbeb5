package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The scheduler on simulated nodes, one of whose three providers is bad. Each rule is shown against its control. */
class BadProvidersIT {
    private static final String SCENARIO =
            """
            schema_version: 3
            replications: 1
            duration: 3 h
            network: {preset: omerta, nodes: 4, loss: off, overlay: {type: complete}}
            workload:
              type: sessions
              roles: {consumers: [node_0], providers: [node_1, node_2, node_3]}
              balance: 500 cr
              amount: 1 cr
              hourly_rate: 2 cr
              metered:
                job: {consumer: node_0, tasks: 8, work: 1 min, sum: 50 cr, bad_providers: {share: 0.33, kinds: [absent]}}
            """;

    private static Map<String, Double> run(String kind, String... settings) {
        return Runs.metrics(Runs.run(Runs.scenario(
                SCENARIO,
                Stream.concat(Stream.of("bad_providers.kinds=[" + kind + "]"), Stream.of(settings))
                        .map(setting -> "workload.metered.job." + setting)
                        .toArray(String[]::new))));
    }

    @Test
    void aFailedSetupCostsTasksOnlyWithoutRerouting() {
        assertEquals(8, run("fails-setup").get("job.done"));
        assertTrue(run("fails-setup", "without=rerouting").get("job.failed") >= 4);
    }

    @Test
    void failedTasksAreRepeatedOnlyOnRequest() {
        assertEquals(3, run("fails-tasks").get("job.failed"));
        assertEquals(8, run("fails-tasks", "repeat=[failed]").get("job.done"));
    }

    @Test
    void aProviderThatBreaksOffCostsNoTask() {
        assertEquals(8, run("breaks-off", "bad_providers.breaks_after=10 s").get("job.done"));
        assertTrue(
                run("breaks-off", "bad_providers.breaks_after=10 s", "tries=1").get("job.failed") > 0);
    }

    @Test
    void repeatsHideASlowProvider() {
        double alone = run("absent").get("job.time");
        assertTrue(run("slow").get("job.time") > 2 * alone);
        assertTrue(run("slow", "repeat=[slow]").get("job.time") < 1.25 * alone);
    }

    @Test
    void verificationStopsOneLiarButNotTwoThatCollude() {
        assertTrue(run("wrong").get("job.wrong") > 0);
        Map<String, Double> verified = run("wrong", "verify=0.1");
        assertEquals(List.of(8.0, 0.0), List.of(verified.get("job.done"), verified.get("job.wrong")));
        assertEquals(8, run("colludes", "verify=1", "bad_providers.share=0.67").get("job.wrong"));
    }

    @Test
    void paymentsStayWithinTheLimit() {
        Map<String, Double> metrics = run("absent", "sum=1.5 cr", "work=10 min");
        assertEquals(4, metrics.get("job.done"));
        assertTrue(metrics.get("job.cost") <= 1.5);
    }
}
