package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.machine.RentingDevnet;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.consumer.RentingSteps;
import io.omerta.node.wallet.Amount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The tools of an agent with real machines, which cost 2 credits an hour. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
class AgentMachinesTest {
    private static final Map<String, Object> HALF_AN_HOUR = Map.of("minutes", 30, "memory_mib", 192);

    private final List<String> leftMeanwhile = new ArrayList<>();
    private Devnet devnet;
    private RentedMachines machines;
    private MachineTools tools;
    private String id;

    @BeforeAll
    void rent(@TempDir Path folder) throws Exception {
        devnet = RentingDevnet.start(folder.resolve("devnet"));
        machines = new RentedMachines(devnet.folders().get(1).machineSocket());
        tools = new MachineTools(machines, folder.resolve("spent.json"), Amount.micros("10"), List.of());
        id = call("machine_rent", HALF_AN_HOUR, line -> leftMeanwhile.add(left()))
                .path("id")
                .asText();
    }

    @AfterAll
    void stop() {
        if (devnet != null) {
            machines.close();
            devnet.close();
        }
    }

    private JsonNode call(String name, Map<String, Object> arguments, Consumer<String> say) throws Exception {
        return new JsonMapper().readTree(Tools.action(tools.tools(), name).run(new ToolArguments(arguments), say));
    }

    private String left() {
        try {
            return call("machine_list", Map.of(), line -> {})
                    .path("credits_left")
                    .asText();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private JsonNode run(String command, int seconds) throws Exception {
        return call("machine_run", Map.of("machine", id, "command", command, "seconds", seconds), line -> {});
    }

    private int sleepers(int seconds) throws Exception {
        String count = "cat /proc/[0-9]*/cmdline | tr '\\0' , | grep -o sleep," + seconds + "[,] | wc -l";
        return Integer.parseInt(run(count, 60).path("output").asText().strip());
    }

    @Test
    void aMachineOnItsWayTakesNoMoreThanItsPriceFromOtherCalls() {
        assertEquals(List.of("8.999"), leftMeanwhile.stream().distinct().toList());
    }

    @Test
    void aCommandWhoseTimeIsOverIsEndedWithAllThatItHasStarted() throws Exception {
        JsonNode ended = run("sleep 701 & echo begun; sleep 701; echo over", 3);

        assertTrue(ended.path("took_too_long").asBoolean(), ended::toString);
        assertEquals("begun\n", ended.path("output").asText());
        assertEquals(0, sleepers(701));
    }

    @Test
    void aServerInTheBackgroundOutlivesItsCallAndWhatItWritesLater() throws Exception {
        String server = "until [ -e /tmp/go ]; do sleep 1; done; seq 20000 && seq 20000 >&2 && touch /tmp/served";
        assertEquals(
                "begun\n",
                run("nohup sh -c '" + server + "' & echo begun", 60)
                        .path("output")
                        .asText());

        JsonNode later = run("touch /tmp/go; until [ -e /tmp/served ]; do sleep 1; done", 30);

        assertEquals(0, later.path("exit_code").asInt(), later::toString);
    }

    @Test
    void commandsThatRunAtOnceHaveAConnectionEach() throws Exception {
        String meeting = "echo >>/tmp/met; until [ $(wc -l </tmp/met) = 2 ]; do sleep 0.1; done; echo $SSH_CONNECTION";
        FutureTask<JsonNode> other = new FutureTask<>(() -> run(meeting, 60));
        new Thread(other).start();

        String one = run(meeting, 60).path("output").asText();

        assertTrue(one.endsWith(" 22\n"), one);
        assertNotEquals(one, other.get().path("output").asText());
    }

    @Test
    void aLongOutputKeepsItsEndAndAScriptMayEndItsOwnGroup() throws Exception {
        JsonNode ended = run("seq 200000; echo why; kill 0", 60);

        String output = ended.path("output").asText();
        assertTrue(output.startsWith("1\n2\n") && output.endsWith("\n200000\nwhy\n"), output);
        assertTrue(ended.path("cut").asBoolean());
        assertEquals(143, ended.path("exit_code").asInt());
    }

    @Test
    void aCancelledCommandIsEndedAndWhatOthersHaveStartedGoesOn() throws Exception {
        assertEquals(0, run("sleep 703 >/dev/null 2>&1 &", 60).path("exit_code").asInt());
        FutureTask<JsonNode> call = new FutureTask<>(() -> run("sleep 702; echo over", 800));
        Thread thread = new Thread(call);
        thread.start();
        while (sleepers(702) == 0) {
            Thread.sleep(100);
        }

        thread.interrupt();

        assertInstanceOf(
                InterruptedException.class,
                assertThrows(ExecutionException.class, call::get).getCause());
        assertEquals(0, sleepers(702));
        assertEquals(1, sleepers(703));
    }

    @Test
    void aCommandThatIsCancelledBeforeItHasBegunIsEndedToo() throws Exception {
        MachineWork work = new MachineWork(machines);

        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> work.run(id, "sleep 704; echo over", "", 800));

        assertEquals(0, sleepers(704));
    }

    @Test
    void aMachineWhoseCallIsCancelledIsGivenBackAndCountsWithItsCost() throws Exception {
        List<String> locked = new ArrayList<>();

        assertThrows(
                IOException.class,
                () -> call("machine_rent", HALF_AN_HOUR, line -> {
                    if (RentingSteps.locked(line).map(locked::add).isPresent()) {
                        Thread.currentThread().interrupt();
                    }
                }));

        RentingDevnet.awaitEnd(devnet.folders().get(1), locked.get(0));
        JsonNode listed = call("machine_list", Map.of("machine", locked.get(0)), line -> {});
        long paid = Amount.micros(listed.requiredAt("/machines/0/credits_paid").asText());
        assertTrue(paid < Amount.micros("0.1"), listed::toString);
        assertEquals(Amount.micros("8.998") - paid, Amount.micros(left()));
    }

    @Test
    void aLongFileComesInPiecesThatFit() throws Exception {
        run("seq 6000 >/tmp/numbers", 60);
        StringBuilder read = new StringBuilder();
        JsonNode piece;
        do {
            piece = call(
                    "machine_read_file",
                    Map.of("machine", id, "path", "/tmp/numbers", "offset", read.length()),
                    line -> {});
            assertTrue(AnswerSize.tokens(piece.toPrettyString()) <= AnswerSize.TOKENS_MAX);
            read.append(piece.path("text").asText());
        } while (piece.has("next_offset"));

        assertEquals(LongAnswersTest.numbers(6_000), read.toString());
    }
}
