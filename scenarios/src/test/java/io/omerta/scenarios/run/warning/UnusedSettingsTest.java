package io.omerta.scenarios.run.warning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.Runs;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnusedSettingsTest {
    private static final String SESSIONS = """
            schema_version: 3
            name: idle
            replications: 1
            duration: 3 min
            network: {preset: omerta, nodes: 12, overlay: {type: random-regular, degree: 4}}
            workload: {type: sessions, sessions: 3, session_duration: 20 s}
            """;

    private static RunResult run(String... settings) {
        return Runs.run(Runs.scenario(SESSIONS, settings)).result();
    }

    private static List<String> warnings(RunResult result) {
        return Stream.concat(
                        result.warnings().stream(),
                        Runs.unmet(result).stream().map(reason -> "Inconclusive: " + reason))
                .toList();
    }

    private static String trace(RunResult result) {
        return result.manifest().traceSha256();
    }

    @ParameterizedTest
    @CsvSource({"HOUR, 10 s, 3600 s", "CABAL, 7, 5"})
    void aParameterThatOnlyTheBooksKnow(String name, String value, String kept) {
        RunResult idle = run("workload.parameters={" + name + ": " + value + "}");
        assertEquals(
                List.of("Inconclusive: the parameter " + name + " has no effect: the ledgers use " + kept
                        + "; leave it at that"),
                warnings(idle));
        assertEquals(trace(run()), trace(idle));
    }

    @Test
    void aParameterThatTheBooksDoNotFollow() {
        assertEquals(
                List.of(
                        "Inconclusive: the parameter METERS_SIGN changes only the sessions' state machines: the ledgers use 3; leave it at that"),
                warnings(run("workload.parameters={METERS_SIGN: 4}")));
        assertEquals(
                List.of(),
                warnings(
                        run("workload.parameters={METERS_SIGN: 3, HOUR: 1 h, QUERY_TIMEOUT: 20 s, CLOCK_SKEW: 30 s}")));
    }

    @Test
    void aLockWithTooFewMeters() {
        RunResult none = run("workload.metered.away={meters: {count: 3}, limit: 1 cr}");
        RunResult some = run("workload.metered.away={meters: {count: 5}, limit: 1 cr}");

        assertTrue(warnings(none).get(0).startsWith("Inconclusive: no lock can be made: "), warnings(none)::toString);
        assertEquals(0, locks(none));
        assertEquals(List.of(), warnings(some));
        assertTrue(locks(some) > 0);
    }

    private static double locks(RunResult result) {
        return result.metrics().stream()
                .filter(metric -> metric.name().equals("sessions.locked"))
                .mapToDouble(metric -> metric.estimate().value())
                .sum();
    }

    @Test
    void anAttestationIsPaidAllTheSame() {
        RunResult attested = run("workload.until=attestation");
        assertEquals(
                List.of("Warning: workload.until attestation has no effect: consumers pay for what they use"),
                warnings(attested));
        assertEquals(trace(run()), trace(attested));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "turns | turns: 1 min | others: [{consumer: node_1, tasks: 1, work: 1 s}]",
                "notice | notice: 1 min | taken_back: {after: 1 h, for: 1 h}",
                "notice | notice: 1 min | bad_providers: {share: 0.5, kinds: [abuses-notices]}",
                "others[0] | others: [{consumer: node_1, at: 4 min, tasks: 1, work: 1 s}] |"
            })
    void sharingKeysOfAJobThatNobodyShares(String key, String setting, String remedy) {
        String job = "workload.metered.job={consumer: node_0, tasks: 3, work: 10 s, " + setting;
        List<String> idle = UnusedSettings.of(Runs.scenario(SESSIONS, job + "}"));
        assertEquals(1, idle.size(), idle::toString);
        assertTrue(idle.get(0).contains("workload.metered.job." + key + " has no effect"), idle::toString);
        String[] used =
                remedy == null ? new String[] {job + "}", "duration=5 min"} : new String[] {job + ", " + remedy + "}"};
        assertEquals(List.of(), UnusedSettings.of(Runs.scenario(SESSIONS, used)));
    }

    @Test
    void aWarmUpThatAModelDoesNotHave() {
        assertEquals(
                List.of("Warning: warm_up applies only to network metrics: this workload measures from the start"),
                warnings(run("warm_up=1 min")));
        assertEquals(
                List.of("Warning: warm_up has no effect: this study measures from the start"),
                UnusedSettings.of(ScenarioLoader.load(Path.of("economics", "market.yaml"), List.of("warm_up=1 d"))));
        Scenario ping = ScenarioLoader.load(Path.of("network", "geo-satellite.yaml"), List.of());
        assertTrue(ping.warmUpNanos() > 0);
        assertEquals(List.of(), UnusedSettings.of(ping));
    }

    @Test
    void fractionsOfNoNodeAndALockAfterTheEnd() {
        String nobody = " has no node: its fraction of 12 is less than half a node; give {count: 1} or more nodes";
        String faults =
                "faults=[{type: crash, at: 1 s, nodes: {fraction: F}}, {type: partition, at: 1 s, groups: [{fraction: F}, others]}]";
        String faulty = "workload.faulty=[{nodes: {fraction: F}, behaviour: silent-peer}]";
        String lock = "workload.locks=[{at: 4 min, consumer: node_0, provider: node_1, amount: 1 cr}]";
        assertEquals(
                List.of(
                        "Warning: faults[0]" + nobody,
                        "Warning: faults[1].groups[0]" + nobody,
                        "Warning: workload.faulty[0]" + nobody,
                        "Warning: workload.locks[0] has no effect: the run ends before it"),
                UnusedSettings.of(
                        Runs.scenario(SESSIONS, faults.replace("F", "0.04"), faulty.replace("F", "0.04"), lock)));
        assertEquals(
                List.of(),
                UnusedSettings.of(Runs.scenario(
                        SESSIONS, faults.replace("F", "0.05"), faulty.replace("F", "0"), lock, "duration=5 min")));
    }

    @Test
    void aRegionInWhichNobodyIs() {
        String members =
                "network={preset: omerta, nodes: [{id: a, region: europe, connection: cable}, {id: b, region: europe, connection: cable}]}";
        String crash = "faults=[{type: crash, at: 0 s, nodes: {region: R}}]";
        assertEquals(
                List.of("Warning: faults[0] has no node: none of the 2 has that region or connection"),
                UnusedSettings.of(
                        Runs.scenario(Runs.GOSSIP, members, "workload.fanout=1", crash.replace("R", "asia"))));
        assertEquals(
                List.of(),
                UnusedSettings.of(
                        Runs.scenario(Runs.GOSSIP, members, "workload.fanout=1", crash.replace("R", "europe"))));
    }

    @Test
    void variantsAreNamedUnlessAllHaveIt() {
        Scenario compared = Runs.scenario(
                SESSIONS + "variants: [{name: old, set: {}}, {name: new, set: {workload.until: settlement}}]\n",
                "workload.until=attestation");
        String warning = "workload.until attestation has no effect: consumers pay for what they use";
        assertEquals(List.of("Warning: in old, " + warning), UnusedSettings.of(compared));
    }

    @Test
    void aSweepSaysOnceWhatItsPointsWarnOf() {
        RunResult idle = run("workload.until=attestation");
        String warning = "workload.until attestation has no effect: consumers pay for what they use";
        assertEquals(
                List.of(new Warning(WarningId.UNUSED_SETTING, warning)),
                Warnings.ofPoints(Map.of("a", idle, "b", idle)));
        assertEquals(
                List.of(new Warning(WarningId.UNUSED_SETTING, "in a, " + warning)),
                Warnings.ofPoints(Map.of("a", idle, "b", run())));
        assertEquals(List.of(new Warning(WarningId.UNUSED_SETTING, "idle: " + warning)), Warnings.named(idle));
    }
}
