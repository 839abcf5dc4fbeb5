package io.omerta.scenarios.run.warning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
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
    private static final String SESSIONS =
            """
            schema_version: 1
            name: idle
            replications: 1
            duration: 3 min
            network: {preset: omerta, nodes: 12, overlay: {type: random-regular, degree: 4}}
            workload: {type: sessions, sessions: 3, session_duration: 20 s}
            """;

    private static RunResult run(int version, String... settings) {
        // Protocol v1 uses an overlay only with "knowledge: gossip", and would warn of it.
        String text = version == 1 ? SESSIONS.replace(", overlay: {type: random-regular, degree: 4}", "") : SESSIONS;
        return Runs.run(Runs.scenario(text.replace("schema_version: 1", "schema_version: " + version), settings))
                .result();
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

    /** Where it warns the trace is as without the setting; in the other version the trace changes, and it does not warn. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 | parameters.PRELIMINARY_TIMEOUT | parameters={PRELIMINARY_TIMEOUT: 1 ms}",
                "1 | parameters.OFFER_TIMEOUT | parameters={OFFER_TIMEOUT: 1 ms}",
                "2 | faulty[0].behaviour refusing-witness | faulty=[{nodes: all, behaviour: refusing-witness}]",
                "2 | faulty[0].behaviour approving-witness | faulty=[{nodes: all, behaviour: approving-witness}]",
                "2 | faulty[0].behaviour unacknowledging-provider | faulty=[{nodes: all, behaviour: unacknowledging-provider}]",
                "2 | faulty[0].behaviour vanishing-consumer | faulty=[{nodes: all, behaviour: vanishing-consumer}]",
                "1 | faulty[0].behaviour taciturn-peer | faulty=[{nodes: all, behaviour: taciturn-peer}]",
                "1 | faulty[0].behaviour slandering-peer | faulty=[{nodes: [node_0], behaviour: slandering-peer}]",
                "1 | faulty[0].behaviour chain-writing-peer | faulty=[{nodes: [node_0], behaviour: chain-writing-peer}]",
                "1 | faulty[0].behaviour twice-locking-consumer | faulty=[{nodes: all, behaviour: twice-locking-consumer}]",
                "1 | eclipse | eclipse={victims: {count: 2}, by: {count: 4}}",
                "1 | metered.strangers | metered.strangers={fraction: 0.5}",
                "1 | metered.laptops | metered.laptops={fraction: 0.5}",
                "1 | metered.lock_duration | metered.lock_duration=1 h",
                "1 | metered.from | metered.from=1 h"
            })
    void aSettingOfTheOtherVersion(int version, String key, String setting) {
        RunResult idle = run(version, "workload." + setting);
        assertEquals(1, warnings(idle).size(), warnings(idle)::toString);
        String kind = key.matches("faulty.*|eclipse") ? "Inconclusive" : "Warning";
        assertTrue(
                warnings(idle).get(0).startsWith(kind + ": workload." + key + " has no effect: "),
                warnings(idle)::toString);
        assertEquals(trace(run(version)), trace(idle));

        RunResult used = run(3 - version, "workload." + setting);
        assertEquals(List.of(), warnings(used));
        assertNotEquals(trace(run(3 - version)), trace(used));
    }

    @ParameterizedTest
    @CsvSource({"HOUR, 10 s, 3600 s", "CABAL, 7, 5"})
    void aParameterThatOnlyTheBooksKnow(String name, String value, String kept) {
        RunResult idle = run(2, "workload.parameters={" + name + ": " + value + "}");
        assertEquals(
                List.of("Warning: the parameter " + name + " has no effect: the ledgers use " + kept), warnings(idle));
        assertEquals(trace(run(2)), trace(idle));
    }

    @Test
    void aParameterThatTheBooksDoNotFollow() {
        assertEquals(
                List.of(
                        "Warning: the parameter WITNESSES_SIGN changes only the sessions' state machines: the ledgers use 4"),
                warnings(run(2, "workload.parameters={WITNESSES_SIGN: 3}")));
        assertEquals(List.of(), warnings(run(2, "workload.parameters={WITNESSES_SIGN: 4, HOUR: 1 h}")));
    }

    @ParameterizedTest
    @CsvSource({"4 d, 0", "6 d, 1"})
    void aMoveAfterTheAudit(String at, int warnings) {
        List<String> idle = UnusedSettings.of(Runs.scenario(
                SESSIONS,
                "workload={type: payments, days: 1, attack: {moves: [{type: lock, lock: one, at: " + at
                        + ", by: thief, to: [mule], amount: 1 cr}]}}"));

        assertEquals(
                warnings,
                idle.stream().filter(each -> each.contains("comes too late")).count(),
                idle::toString);
    }

    @ParameterizedTest
    @CsvSource({"10 cr, 10 cr, 2", "10.01 cr, 10 cr, 1", "10.01 cr, 9 cr, 0", "1 cr, 20 cr, 0"})
    void locksThatLeaveNothingForTheirStamps(String money, String passedOn, int locks) {
        List<String> idle = UnusedSettings.of(Runs.scenario(
                SESSIONS,
                "workload={type: payments, attack: {accounts: [{name: thief, money: " + money + "}], moves: ["
                        + "{type: lock, lock: one, at: 0 s, by: thief, to: [mule], amount: 10 cr},"
                        + " {type: lock, lock: two, at: 3 h, by: mule, to: [node_0], amount: " + passedOn + "}]}}"));

        assertEquals(
                List.of(List.of(), List.of("the lock two"), List.of("the lock one and 1 more"))
                        .get(locks),
                idle.stream()
                        .map(each -> each.replaceAll(".*(the lock .*) of workload.*", "$1"))
                        .toList());
    }

    @Test
    void aLockWithTooFewMeters() {
        RunResult none = run(2, "workload.metered.away={meters: {count: 3}, limit: 1 cr}");
        RunResult some = run(2, "workload.metered.away={meters: {count: 5}, limit: 1 cr}");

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
    void aChangeOfAFileThatNobodyRuns() {
        String change =
                "workload.changes=[{transaction: '00', replace: 'SYNC_RETRY = 2 seconds', with: 'SYNC_RETRY = 3 seconds'}]";
        assertEquals(
                List.of(
                        "Warning: workload.changes of protocol/00_escrow_lock/transaction.omt has no effect: only protocol v1 (\"version: 1\") runs that file"),
                UnusedSettings.of(Runs.scenario(SESSIONS, change, "workload.version=2")));
        assertEquals(List.of(), UnusedSettings.of(Runs.scenario(SESSIONS, change)));
        assertEquals(
                List.of(),
                UnusedSettings.of(Runs.scenario(SESSIONS, change, "workload.version=2", "workload.metered.from=1 h")));
    }

    @Test
    void aJobInVersion1AndAnAttestationInVersion2() {
        RunResult job = run(1, "workload.metered.job={consumer: node_0, tasks: 3, work: 10 s}");
        assertEquals(
                List.of(
                        "Inconclusive: no task of workload.metered.job gets done: it needs protocol v2 (\"version: 2\")"),
                warnings(job));
        RunResult attested = run(2, "workload.until=attestation");
        assertEquals(
                List.of(
                        "Warning: workload.until attestation has no effect: in protocol v2, consumers pay for what they use"),
                warnings(attested));
        assertEquals(trace(run(2)), trace(attested));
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
        List<String> idle = UnusedSettings.of(Runs.scenario(SESSIONS, "workload.version=2", job + "}"));
        assertEquals(1, idle.size(), idle::toString);
        assertTrue(idle.get(0).contains("workload.metered.job." + key + " has no effect"), idle::toString);
        String[] used = remedy == null
                ? new String[] {"workload.version=2", job + "}", "duration=5 min"}
                : new String[] {"workload.version=2", job + ", " + remedy + "}"};
        assertEquals(List.of(), UnusedSettings.of(Runs.scenario(SESSIONS, used)));
    }

    @Test
    void aWarmUpThatAModelDoesNotHave() {
        assertEquals(
                List.of("Warning: warm_up applies only to network metrics: this workload measures from the start"),
                warnings(run(1, "warm_up=1 min")));
        assertEquals(
                List.of("Warning: warm_up has no effect: this study measures from the start"),
                UnusedSettings.of(ScenarioLoader.load(Path.of("economics", "market.yaml"), List.of("warm_up=1 d"))));
        Scenario ping = ScenarioLoader.load(Path.of("network", "geo-satellite.yaml"), List.of());
        assertTrue(ping.warmUpNanos() > 0);
        assertEquals(List.of(), UnusedSettings.of(ping));
    }

    @Test
    void faultsOfANetworkThatPaymentsDoNotUse() {
        Path payments = Path.of("protocol", "money-swarm.yaml");
        assertEquals(List.of(), UnusedSettings.of(ScenarioLoader.load(payments, List.of())));
        assertEquals(
                List.of("Warning: faults have no effect: the payments workload does not use the network; see"
                        + " workload.news and workload.dozing"),
                UnusedSettings.of(
                        ScenarioLoader.load(payments, List.of("faults=[{type: crash, at: 1 h, nodes: all}]"))));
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
                SESSIONS + "variants: [{name: old, set: {}}, {name: new, set: {workload.version: 2}}]\n",
                "workload.metered.dealt=1 cr");
        String warning = "workload.metered.dealt has no effect: only protocol v2 (\"version: 2\") has it";
        assertEquals(List.of("Warning: in old, " + warning), UnusedSettings.of(compared));
    }

    @Test
    void aSweepSaysOnceWhatItsPointsWarnOf() {
        RunResult idle = run(1, "workload.metered.dealt=1 cr");
        String warning = "workload.metered.dealt has no effect: only protocol v2 (\"version: 2\") has it";
        assertEquals(
                List.of(new Warning(WarningId.UNUSED_SETTING, warning)),
                Warnings.ofPoints(Map.of("a", idle, "b", idle)));
        assertEquals(
                List.of(new Warning(WarningId.UNUSED_SETTING, "in a, " + warning)),
                Warnings.ofPoints(Map.of("a", idle, "b", run(1))));
        assertEquals(List.of(new Warning(WarningId.UNUSED_SETTING, "idle: " + warning)), Warnings.named(idle));
    }
}
