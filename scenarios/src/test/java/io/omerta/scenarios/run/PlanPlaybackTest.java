package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.reports.view.PerfettoTrace;
import io.omerta.reports.view.Recording;
import io.omerta.reports.view.Transcript;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.ScenarioModel;
import io.omerta.scenarios.run.view.ReplicationView;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What "omerta view" shows of an attack on the ledger. */
class PlanPlaybackTest {
    private static Scenario attack(String file, int variant) {
        Scenario all = ScenarioLoader.load(Path.of("attacks-v3", file + ".yaml"), List.of());
        return all.variant(all.variants().get(variant).name());
    }

    @Test
    void aLostFirmPaymentIsShownWithTheMovesAndTestimoniesThatLedToIt() throws Exception {
        ReplicationView.Seen seen = ReplicationView.record(attack("l26-more-witnesses", 3), 1, "", events -> {});

        long lossNanos = seen.causeNanos().orElseThrow();
        assertEquals(61, lossNanos / VirtualTime.MINUTE, "the split ends then");
        String steps = new Transcript(seen.recording()).text(lossNanos, true, List.of());
        int place = 0;
        for (String step : List.of(
                "move 1: split",
                "move 2: pay shown",
                "node_1: signs testimony for payment shown",
                "payment shown is firm",
                "node_0: gets payment rival",
                "move 4: appoint",
                "node_0: signs term #1",
                "node_0: signs seal of payment rival")) {
            place = steps.indexOf(step, place);
            assertTrue(place >= 0, step + " in " + steps);
        }
        String all = exported(seen);
        assertTrue(all.contains("lost: payment shown, which was firm"), all);
        assertEquals(
                new Recording.Mark(
                        "fault",
                        "move 1: split {type: split, at: 1 min, side: [node_1, node_2, node_3], for: 1 h}",
                        VirtualTime.MINUTE,
                        61 * VirtualTime.MINUTE),
                seen.recording().marks().getFirst());
    }

    @ParameterizedTest
    @CsvSource({"attacks-v3/l01-partition.yaml, 10 h", "hunts/rough-clubs.yaml, 2 d"})
    void aFaultThatTakesADiskRestoresTheNodeOfAPlanOrClub(String file, String at) throws Exception {
        String fault =
                "faults=[{type: crash, at: " + at + ", duration: 1 min, nodes: [node_0], lose_durable_state: true}]";
        Scenario all = ScenarioLoader.load(Path.of(file), List.of(fault));
        Scenario scenario =
                all.variants().isEmpty() ? all : all.variants().getFirst().scenario();

        assertTrue(
                exported(ReplicationView.record(scenario, 2, "", events -> {})).contains("starts from a backup"));
    }

    @Test
    void aFuzzedHistoryIsShownWithTheSameWordsAndWatchingChangesNothing() throws Exception {
        Scenario scenario = fuzzed("without: [two-thirds], moves: [day-3@360, day-3/attack@533]");
        ScenarioModel unwatched =
                new ScenarioModel(scenario, 5, new PrimitiveKernel(scenario.queue()), AgentServices.recorded(scenario));
        unwatched.run();

        ReplicationView.Seen seen = ReplicationView.record(scenario, 5, "", events -> {});

        assertEquals(unwatched.kernel().trace().sha256(), seen.trace());
        assertEquals(9, seen.causeNanos().orElseThrow() / VirtualTime.DAY, "the hidden rival appears then");
        String all = exported(seen);
        for (String step : List.of(
                "shows [LOCK, CLOSING, PAYMENT] to ",
                "payment #1 is firm",
                "'s testimony for closing #2",
                "closing #1 is beaten by a rival",
                "lost: payment #1, which was firm")) {
            assertTrue(all.contains(step), step + " in " + all);
        }
    }

    @Test
    void aFuzzedMoveThatTheHistoryLacksMakesTheRunInconclusive() {
        RunResult result = Runs.run(fuzzed("moves: [split-1@40]")).result();

        assertEquals(Outcome.INCONCLUSIVE, result.outcome());
        assertTrue(result.verdicts().toString().contains("has no move split-1"), result.verdicts()::toString);
    }

    private static Scenario fuzzed(String keys) {
        String text =
                "{schema_version: 3, name: fuzzed, seed: 5, replications: 1, network: {preset: omerta, nodes: 9}, workload: {type: fuzz, "
                        + keys + "}}";
        return ScenarioLoader.loadText("fuzzed.yaml", text, Path.of(""), List.of());
    }

    static String exported(ReplicationView.Seen seen) throws Exception {
        ByteArrayOutputStream trace = new ByteArrayOutputStream();
        PerfettoTrace.write(seen.recording(), trace);
        return new String(
                new GZIPInputStream(new ByteArrayInputStream(trace.toByteArray())).readAllBytes(),
                StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "l08-restored-steward, starts from a backup",
        "l13-restored-payer, signs repeat #1",
        "l14-absent-provider, signs top-up #1",
        "l26-more-witnesses, signs sign-off for term #1",
        "l34-forgotten-admission, is not listed"
    })
    void watchingChangesNothingAndShowsNoLossWhereTheDefenceHolds(String file, String step) throws Exception {
        Scenario scenario = attack(file, 0);
        ScenarioModel unwatched = new ScenarioModel(
                scenario.of(1), 1, new PrimitiveKernel(scenario.queue()), AgentServices.recorded(scenario));
        unwatched.run();

        ReplicationView.Seen seen = ReplicationView.record(scenario, 1, "", events -> {});

        assertEquals(unwatched.kernel().trace().sha256(), seen.trace());
        assertTrue(seen.causeNanos().isEmpty());
        String all = exported(seen);
        assertTrue(all.contains(step), all);
        assertFalse(all.contains("lost: "), all);
    }
}
