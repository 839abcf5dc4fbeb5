package io.omerta.scenarios.run.warning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.run.Runs;
import io.omerta.sim.record.RunResult;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlyEndsTest {
    private static final String HEAD = "schema_version: 1\nname: short\nreplications: 1\n";
    private static final String MESH = HEAD + "network: {preset: omerta, nodes: 20}\n";

    /** Blocks that are lost would make the run inconclusive too. */
    private static final String FOR_BLOCKS = HEAD + "network: {preset: omerta, nodes: 20, loss: off}\n";

    private static RunResult run(String text, String... settings) {
        return Runs.run(Runs.scenario(text, settings)).result();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    workload: {type: gossip, messages: 5, interval: 1 min}                             | 90 s  | 3 of 5 rumours
                    workload: {type: sessions, sessions: 4, interval: 1 min, arrivals: periodic}       | 90 s  | 3 of 4 sessions
                    workload: {type: block-propagation, blocks: 3}                                     | 1 ms  | 3 of 3 blocks
                    workload: {type: mining, blocks: 3}                                                | 1 ms  | 3 of 3 blocks
                    workload: {type: kademlia, lookups: 6}                                             | 1 ms  | 6 of 6 lookups
                    workload: {type: gossipsub, messages: 2, flood_publish: false}                     | 1 ms  | 2 of 2 messages
                    economy: {type: society, script: normal-trade, days: 30}                           | 36 h  | 28 of 30 days
                    """)
    void aRunThatIsCutSaysWhatIsMissing(String subject, String duration, String missing) {
        String text = (subject.startsWith("economy") ? HEAD : subject.contains("blocks") ? FOR_BLOCKS : MESH) + subject
                + "\n";
        List<String> reasons = Runs.unmet(run(text, "duration=" + duration));
        assertEquals(1, reasons.size(), reasons::toString);
        assertTrue(reasons.get(0).contains("the run ended without " + missing + ";"), reasons::toString);
        assertEquals(List.of(), Runs.unmet(run(text, "duration=30 d")));
    }

    /** On average a block would be found every 82 years. */
    @Test
    void timersThatRunOutAfterTheEndOfTimeNeverDo() {
        List<String> reasons =
                Runs.unmet(run(FOR_BLOCKS + "workload: {type: mining, blocks: 30, interval: 30000 d}\n"));

        assertEquals(1, reasons.size(), reasons::toString);
        assertTrue(
                reasons.get(0).matches(".*the run ended without (2[5-9]|30) of 30 blocks at the limit of 146 years;.*"),
                reasons::toString);
    }

    @Test
    void variantsThatAreCutAreNamed() {
        assertEquals(
                List.of(
                        "2 of 2 replications ended early, the first without 9 of 20 rumours;"
                                + " the results cover only the time until then. Raise duration, which is 10 s, or ask for less work"),
                List.of(Runs.verdict(
                                Runs.run(Runs.scenario(
                                        Runs.GOSSIP_VARIANTS.replace("fanout: 4}", "fanout: 4, duration: 10 s}"))),
                                "fanout-4/run.ended_early")
                        .measured()));
    }

    /** Two of them keep each other company, and still both stop. */
    @Test
    void partitionsThatFlapForEverLetARunEndWithTheSameResults() {
        String flap = "{type: partition, at: 0 s, duration: forever, flap_period: P, groups: [{count: 9}, others]}";
        String faults = "faults=[" + flap.replace("P", "1 s") + ", " + flap.replace("P", "700 ms") + "]";
        Map<String, Double> byItself = Runs.metrics(Runs.run(Runs.scenario(Runs.GOSSIP, faults)));
        Map<String, Double> bounded = Runs.metrics(Runs.run(Runs.scenario(Runs.GOSSIP, faults, "duration=1 h")));
        assertEquals(3600, bounded.get("run.virtual_time"));
        assertTrue(byItself.getOrDefault("run.virtual_time", Double.NaN) < 30, byItself::toString);
        assertTrue(byItself.getOrDefault("network.drop_rate", Double.NaN) > 0.05, byItself::toString);
        byItself.keySet().removeIf(metric -> metric.startsWith("run."));
        bounded.keySet().removeIf(metric -> metric.startsWith("run."));
        assertEquals(bounded, byItself);
    }
}
