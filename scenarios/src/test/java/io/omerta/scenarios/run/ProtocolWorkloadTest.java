package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.reports.view.PerfettoTrace;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.view.ReplicationView;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.replication.Replications;
import io.omerta.sim.study.ReplicationFindings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Protocol files of users' own on the network: an order that a shop takes, and confirms until it has said so. */
class ProtocolWorkloadTest {
    private static final String SHOP =
            """
            imports common/words
            transaction shop "Orders"
            parameters ( SOON = 3 seconds )
            message ORDER from Buyer to [Shop] ( pieces uint )
            message ANSWER from Shop to [Buyer] ( reply Reply )
            native function in_stock(pieces uint) -> bool "warehouse"

            actor Buyer (
                store ( pieces uint )
                trigger buy(shop peer_id, pieces uint) in [IDLE]
                state IDLE initial idle
                state ASKING
                state SERVED terminal
                state REFUSED terminal
                state GAVE_UP terminal
                IDLE -> ASKING on buy ( store pieces  SEND(shop, ORDER) )
                ASKING -> SERVED on ANSWER when message.reply == YES
                ASKING -> REFUSED on ANSWER
                ASKING -> GAVE_UP on timeout(SOON)
            )
            actor Shop (
                store ( sold uint )
                state OPEN initial idle
                state SOLD terminal
                OPEN -> SOLD on ORDER ( sold = message.pieces
                    SEND(message.sender, ANSWER { reply IF in_stock(message.pieces) THEN YES ELSE NO }) )
            )
            eventually Answered "Who asks hears of it" within SOON (
                ALL(Buyer, b => b.state == Buyer.SERVED or b.state == Buyer.REFUSED)
            )
            """;

    private static final String SCENARIO =
            """
            schema_version: 1
            duration: 5 min
            network: {preset: omerta, nodes: 10, loss: off}
            workload:
              type: protocol
              file: shop.omt
              calls: ["Buyer.buy(Shop, pieces)"]
              draw: {pieces: {from: 2, to: 5}}
              answers: {in_stock: true}
              sessions: 40
              count: {served: Buyer.SERVED, refused: Buyer.REFUSED, gave_up: Buyer.GAVE_UP, sold: Shop.sold, orders: ORDER}
            """;

    @TempDir
    Path folder;

    @BeforeEach
    void writeTheProtocol() throws IOException {
        Files.writeString(folder.resolve("shop.omt"), SHOP);
        Files.createDirectories(folder.resolve("common"));
        Files.writeString(folder.resolve("common/words.omt"), "enum Reply ( YES NO )");
    }

    private ReplicationFindings run(String... changes) {
        Scenario scenario = ScenarioLoader.loadText("shop.yaml", SCENARIO, folder, List.of(changes));
        return Replications.run(
                        scenario.seed(),
                        1,
                        1,
                        new ScenarioReplication(scenario, ScenarioReplication.UNWATCHED),
                        (done, all, events) -> {},
                        new CancellationToken())
                .values()
                .get(0);
    }

    private static double value(ReplicationFindings findings, String metric) {
        return findings.observations().stream()
                .filter(observation -> observation.name().equals("protocol." + metric))
                .mapToDouble(observation -> observation.value())
                .findFirst()
                .orElseThrow();
    }

    private static boolean held(ReplicationFindings findings, String property) {
        return findings.checks().stream()
                .filter(check -> check.id().equals("protocol." + property))
                .allMatch(ReplicationFindings.Check::held);
    }

    @Test
    void everySessionGoesItsWay() {
        ReplicationFindings findings = run();

        assertEquals(40, value(findings, "served"));
        assertEquals(1, value(findings, "ended"));
        assertEquals(2, value(findings, "messages"));
        assertEquals(40, value(findings, "orders"));
        assertTrue(value(findings, "served_after") > 0.01);
        assertEquals(3.5, value(findings, "sold"), 0.7);
        assertTrue(held(findings, "Answered") && held(findings, "no-fault"));
        assertEquals(findings.trace(), run().trace());
    }

    @Test
    void nodesAnswerWhatTheScenarioSays() {
        assertEquals(40, value(run("workload.answers.in_stock=false"), "refused"));
    }

    @Test
    void whoeverHearsNothingGivesUpAndAPropertyNotices() {
        ReplicationFindings findings = run("workload.liars=[{type: withhold, nodes: {count: 5}, messages: [ANSWER]}]");

        assertTrue(value(findings, "gave_up") > 5);
        assertFalse(held(findings, "Answered"));
    }

    @Test
    void aLiarSaysSomethingElse() {
        ReplicationFindings findings = run("workload.liars=[{type: alter, nodes: all, messages: [ANSWER]}]");

        assertEquals(40, value(findings, "refused"));
    }

    @Test
    void aLiarMayRunAnotherFile() throws IOException {
        Files.writeString(folder.resolve("sly.omt"), SHOP.replace("ELSE NO", "ELSE YES"));

        assertEquals(
                40,
                value(
                        run(
                                "workload.answers.in_stock=false",
                                "workload.liars=[{type: run, nodes: all, file: sly.omt}]"),
                        "served"));
    }

    /** Of a node that is down when it ought to give up, the timer is due when it is back. */
    @Test
    void aMachineOutlivesItsNodesCrashUnlessTheDiskIsLost() {
        String crash = "faults=[{type: crash, at: 50 ms, duration: 10 s, nodes: all%s}]";
        String once = "workload.sessions=1";

        assertEquals(1, value(run(once, String.format(java.util.Locale.ROOT, crash, "")), "gave_up"));
        assertEquals(
                0,
                value(run(once, String.format(java.util.Locale.ROOT, crash, ", lose_durable_state: true")), "gave_up"));
    }

    /** Changes the protocol: each text is followed by what stands in its place. */
    private void rewrite(String... texts) throws IOException {
        String file = SHOP;
        for (int i = 0; i < texts.length; i += 2) {
            assertTrue(file.contains(texts[i]), texts[i]);
            file = file.replace(texts[i], texts[i + 1]);
        }
        Files.writeString(folder.resolve("shop.omt"), file);
    }

    /** The answer, and behind it the end of the three seconds, wait until 5 s. */
    @Test
    void aTimerThatRanOutInAPauseIsNotTakenForOneThatWasStartedSince() throws IOException {
        rewrite(
                "ASKING -> SERVED on ANSWER when message.reply == YES",
                """
                state HEARD
                ASKING -> HEARD on ANSWER when message.reply == YES
                HEARD -> SERVED auto when pieces == 0 else -> ASKING
                """);

        ReplicationFindings findings = run(
                "workload.sessions=1",
                "workload.roles={Buyer: [node_0]}",
                "faults=[{type: pause, at: 1 ms, duration: 4999 ms, nodes: [node_0]}]");

        assertEquals(8, value(findings, "gave_up_after"));
    }

    @Test
    void anInvariantMustHoldAtTheBeginning() throws IOException {
        rewrite("eventually Answered", "invariant Sells ( ALL(Shop, s => s.sold > 0) )\neventually Answered");

        assertFalse(held(run(), "Sells"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[]",
                "[{type: crash, at: 0 s, duration: 20 s, nodes: [node_0]}]",
                "[{type: pause, at: 0 s, duration: 20 s, nodes: [node_0]}]",
                "[{type: crash, at: 5 s, duration: 20 s, nodes: [node_0], lose_durable_state: true}]"
            })
    void anInvariantDoesNotSeeAMachineBeforeItsStartHasFilledItsStore(String faults) throws IOException {
        rewrite(
                "state OPEN initial idle",
                "state NEW initial  state OPEN idle  NEW -> OPEN auto ( sold = 0 )",
                "eventually Answered",
                """
                invariant Few ( SUM(Shop, s => s.sold) <= 5 )
                invariant None ( SUM(Shop, s => s.sold) == 0 )
                eventually Answered""");

        ReplicationFindings findings = run(
                "workload.roles={Shop: [node_0, node_1]}",
                "workload.calls=['Buyer.buy(Shop[2], pieces)']",
                "faults=" + faults);

        assertTrue(held(findings, "Few"));
        assertFalse(held(findings, "None"));
    }

    @Test
    void anInvariantMustHoldWhenADiskWasLost() throws IOException {
        rewrite(
                "eventually Answered",
                "invariant Remembers ( ALL(Buyer, b => b.state != Buyer.SERVED) or ALL(Shop, s => s.sold > 0) )\neventually Answered",
                "state SOLD terminal",
                "state SOLD idle\n state SHUT terminal\n SOLD -> SHUT on timeout(SOON)");
        String crash = "faults=[{type: crash, at: 2 s, duration: 1 s, nodes: [node_0], lose_durable_state: LOST}]";
        String shop = "workload.roles={Shop: [node_0]}";

        assertTrue(held(run("workload.sessions=1", shop, crash.replace("LOST", "false")), "Remembers"));
        assertFalse(held(run("workload.sessions=1", shop, crash.replace("LOST", "true")), "Remembers"));
    }

    @Test
    void whatHappensAtTheDeadlineIsInTime() throws IOException {
        rewrite("b.state == Buyer.REFUSED", "b.state == Buyer.GAVE_UP");

        ReplicationFindings findings = run("faults=[{type: loss, at: 0 s, nodes: all, probability: 1}]");

        assertEquals(40, value(findings, "gave_up"));
        assertTrue(held(findings, "Answered"));
    }

    @Test
    void aStateThatAMachinePassesWithinOneStepIsCounted() throws IOException {
        rewrite("OPEN -> SOLD on ORDER", "state PACKING\n PACKING -> SOLD auto\n OPEN -> PACKING on ORDER");

        ReplicationFindings findings = run("workload.count={packed: Shop.PACKING}");

        assertEquals(40, value(findings, "packed"));
        assertEquals(0, value(findings, "packed_stay"));
    }

    @Test
    void aStayEndsWhenTheDiskIsLost() {
        ReplicationFindings findings = run(
                "workload.sessions=1",
                "workload.count={asking: Buyer.ASKING}",
                "faults=[{type: crash, at: 1 ms, nodes: all, lose_durable_state: true}]");

        assertEquals(0.001, value(findings, "asking_stay"));
    }

    @Test
    void aMachineThatNeverStartedHasStayedNowhere() {
        ReplicationFindings findings =
                run("workload.count={open: Shop.OPEN}", "faults=[{type: crash, at: 0 s, nodes: all}]");

        assertEquals(Double.NaN, value(findings, "open_stay"));
    }

    /** Sessions take two seconds, so that twenty are under way when the warm-up ends. */
    @Test
    void sharesAreOfTheSessionsThatBeganAfterTheWarmUp() {
        ReplicationFindings findings = run(
                "warm_up=2950 ms",
                "workload.interval=100 ms",
                "workload.arrivals=periodic",
                "faults=[{type: slow, at: 0 s, nodes: all, processing_delay: 1 s}]");

        assertEquals(10, value(findings, "sessions"));
        assertEquals(1, value(findings, "ended"));
        assertEquals(2, value(findings, "messages"));
    }

    @Test
    void messagesAreCountedAsLiarsSendThem() {
        String repeat = "workload.liars=[{type: repeat, nodes: all, after: 10 s}]";

        assertEquals(0, value(run("workload.liars=[{type: withhold, nodes: all}]"), "orders"));
        assertEquals(80, value(run(repeat.replace("10 s", "0 s")), "orders"));
    }

    @Test
    void aLiarThatIsPausedRepeatsNothing() {
        ReplicationFindings findings = run(
                "workload.sessions=1",
                "workload.liars=[{type: repeat, nodes: all}]",
                "faults=[{type: pause, at: 1 ms, nodes: all}]");

        assertEquals(
                List.of(1.0),
                findings.observations().stream()
                        .filter(observation -> observation.name().equals("network.sent"))
                        .map(observation -> observation.value())
                        .toList());
    }

    @Test
    void aLiarNamesSomebodyElse() throws IOException {
        rewrite(
                "( reply Reply )", "( seller peer_id )",
                "reply IF in_stock(message.pieces) THEN YES ELSE NO", "seller peer_id",
                "message.reply == YES", "message.seller == message.sender");

        assertEquals(40, value(run("workload.liars=[{type: alter, nodes: all, messages: [ANSWER]}]"), "refused"));
    }

    @Test
    void aNumberIsFoundWhereverTheFileOfALiarKeepsIt() throws IOException {
        Files.writeString(
                folder.resolve("sly.omt"), SHOP.replace("store ( sold uint )", "store ( hidden uint\n sold uint )"));

        assertEquals(
                value(run(), "sold"), value(run("workload.liars=[{type: run, nodes: all, file: sly.omt}]"), "sold"));
    }

    @Test
    void theWidestRangeIsDrawnFrom() {
        assertEquals(0x1p62, value(run("workload.draw.pieces={to: " + Long.MAX_VALUE + "}"), "sold"), 0x1p61);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "workload.roles={Byer: 1}|the protocol has no role \"Byer\"",
                "workload.calls=['Buyer.buyy(Shop, 1)']|did you mean buy?",
                "workload.calls=['Buyer.buy(Shop)']|expected ,",
                "workload.calls=['Buyer.buy(Shop[2], 1)']|there is no Shop[2]; the members are Buyer, Shop",
                "workload.calls=['Buyer[2].buy(Shop, 1)']|there is no Buyer[2]; the members are Buyer, Shop",
                "workload.calls=['Buyer[0].buy(Shop, 1)']|there is no Buyer[0]",
                "workload.roles={Buyer: 10}|a session needs 11 nodes for its roles; there are 10",
                "workload.parameters={SOON: 500 us}|protocols count in whole milliseconds",
                "workload.calls=['Buyer.buy(Shop, -1)']|pieces of type uint",
                "workload.count={x: Buyer.SERVD}|did you mean Buyer.SERVED?",
                "workload.count={messages: ORDER}|two metrics would be called protocol.messages",
                "workload.answers={in_stok: true}|the protocol has no native function \"in_stok\"",
                "workload.answers={in_stock: 3}|in_stock of type bool",
                "workload.parameters={SOONER: 1 s}|there is no parameter SOONER",
                "workload.parameters={SOON: fast}|which is a duration in milliseconds",
                "workload.file=none.omt|none.omt",
                "workload.liars=[{type: alter, nodes: all, messages: [ANSWR]}]|the protocol has no message \"ANSWR\"",
                "workload.draw={pieces: {from: 3, to: 2}}|the maximum is below the minimum"
            })
    void whatTheProtocolDoesNotHaveIsNamed(String change, String message) {
        String said = String.valueOf(
                assertThrows(InvalidInputException.class, () -> run(change)).getMessage());

        assertTrue(said.contains(message), said);
    }

    /** What "omerta view" draws: machines in their states, beside the messages. */
    @Test
    void everyStepCanBeLookedAt() throws Exception {
        Scenario scenario = ScenarioLoader.loadText("shop.yaml", SCENARIO, folder, List.of("workload.sessions=1"));

        ByteArrayOutputStream trace = new ByteArrayOutputStream();
        PerfettoTrace.write(
                ReplicationView.record(scenario, 1, "", events -> {}).recording(), trace);
        String seen = new String(
                new GZIPInputStream(new ByteArrayInputStream(trace.toByteArray())).readAllBytes(),
                StandardCharsets.UTF_8);

        assertTrue(seen.contains("shop Buyer") && seen.contains("SERVED"), seen);
    }

    @Test
    void anErrorInTheFileIsShownWithItsPlace() throws IOException {
        Files.writeString(folder.resolve("shop.omt"), SHOP.replace("on ORDER (", "on ODER ("));

        String said = String.valueOf(
                assertThrows(InvalidInputException.class, () -> run()).getMessage());

        assertTrue(said.contains("shop.omt:25:"), said);
        assertTrue(said.contains("omerta omt lint"), said);
    }
}
