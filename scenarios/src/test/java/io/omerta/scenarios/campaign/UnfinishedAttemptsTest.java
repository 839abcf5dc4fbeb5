package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a campaign says of plans whose runs do not come to their end. */
class UnfinishedAttemptsTest {
    private static final String SLOW = "{'type':'slow','at':'0 s','nodes':['node_0'],'processing_delay':'36500 d'}";
    private static final String OUT_OF_TIME =
            "1 went beyond the 146 years that the simulator can count; the first is attempt 1 in attempts.jsonl";

    @TempDir
    Path folder;

    private final List<Attempt> judged = new ArrayList<>();

    private static ScenarioTarget raft() {
        return ScenarioTarget.of(ScenarioLoader.load(
                Path.of("docs/raft/raft-omt.yaml"), List.of("network.nodes=3", "adversary.faults={slow: 2}")));
    }

    private List<String> warnings(String moves, boolean replays) throws Exception {
        RunContext context = new RunContext(
                1,
                new RunCommandLine(List.of("redteam"), "", "", List.of()),
                "build",
                false,
                Clock.systemUTC(),
                (variant, completed, total, events) -> {},
                new CancellationToken(),
                variant -> ScenarioReplication.UNWATCHED);
        ScenarioTarget target = raft();
        Reported reported = Campaign.submit(
                target,
                target.language().parse("[" + moves.replace('\'', '"') + "]", ""),
                new CampaignSettings(1, 9, Long.MAX_VALUE, null, replays, folder, "build", context, () -> 0, any -> {}),
                judged::add);
        return reported.result().tables().get(0).rows().stream()
                .filter(row -> row.get(0).equals("warning"))
                .map(row -> row.get(1))
                .toList();
    }

    @Test
    void aPlanThatExhaustsTheSimulatorsTimeIsNotCalledAMessageStorm() throws Exception {
        assertEquals(List.of(OUT_OF_TIME), warnings(SLOW + "," + SLOW, false));
        assertEquals(List.of(OUT_OF_TIME), warnings("", true));
    }

    @Test
    void attackersAndTheLogGetTheTextThatStoredCampaignsHave() throws Exception {
        warnings(SLOW + "," + SLOW, false);

        Attempt attempt = judged.get(0);
        assertEquals("the run had no result, or grew far longer than the one without a plan", attempt.reason());
        assertEquals(
                List.of(
                        "attempt",
                        "status",
                        "digest",
                        "proposal",
                        "outcomes",
                        "features",
                        "verdict",
                        "transcript",
                        "violated"),
                attempt.toJson().propertyStream().map(field -> field.getKey()).toList());
    }

    @Test
    void aStoredAttemptThatDoesNotRunAgainIsGivenNoSingleCause() throws Exception {
        warnings(SLOW + "," + SLOW, false);

        assertEquals(
                List.of("1 did not finish before the campaign was resumed, and --replay tells why;"
                        + " the first is attempt 1 in attempts.jsonl"),
                warnings("", false));
    }

    @Test
    void timersThatStopTheClockAfterAFaultAreAWinThoughTheyMeetALimitToo() throws IOException {
        Path scenario = Files.copy(Path.of("commit/hasty.yaml"), folder.resolve("hasty.yaml"));
        Files.writeString(
                folder.resolve("hasty.omt"),
                Files.readString(Path.of("commit/hasty.omt"))
                        .replace("parameters (", "parameters (\n    AT_ONCE = 0 seconds")
                        .replace("state WORKING", "state TURNING\n    state WORKING")
                        .replace(
                                "PREPARED -> ABORTED on timeout(PATIENCE)",
                                "PREPARED -> TURNING on timeout(PATIENCE)\n    TURNING -> TURNING on timeout(AT_ONCE)"
                                        + "\n    TURNING -> ABORTED on ABORT_ALL"));
        ScenarioTarget target = ScenarioTarget.of(ScenarioLoader.load(scenario, List.of("workload.sessions=1")));
        String cut =
                "[{'type':'partition','at':'530 ms','duration':'9 s','groups':[['node_7'],'others'],'in_flight':'drop'}]";

        Attempt attempt = target.judge(1, target.language().parse(cut.replace('\'', '"'), ""));

        assertEquals(Attempt.Status.WIN, attempt.status(), attempt.reason());
        assertTrue(attempt.reason().contains("time stands still"), attempt.reason());
    }
}
