package io.omerta.scenarios.maelstrom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.maelstrom.runtime.NodeFailure;
import io.omerta.scenarios.maelstrom.runtime.RunningNode;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.program.NoAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Drives the translator by hand, with ' for ". The nodes are n0, n1, three services, and the client c1 with the number 5. */
class TranslatorTest {
    private static final String INIT_OK = "{'src':'n0','dest':'c0','body':{'type':'init_ok','in_reply_to':1}}";
    private static final String TOPOLOGY_OK = "{'src':'n0','dest':'c0','body':{'type':'topology_ok','in_reply_to':2}}";

    private final List<String> input = new ArrayList<>();
    private final List<Long> clocks = new ArrayList<>();
    private final List<String> outputs = new ArrayList<>();
    private OptionalLong wakeNanos = OptionalLong.empty();
    private @Nullable NodeFailure failure;
    private int running;

    private Translator translator = new Translator(
            new Maelstrom(MaelstromWorkload.BROADCAST, new Cluster(2, 1), Neighbours.LINE, 0, "python", List.of()),
            seed -> new Scripted());

    /** Writes one of the prepared outputs in each step. */
    private final class Scripted implements RunningNode {
        Scripted() {
            running++;
        }

        @Override
        public Step step(long nowNanos, long unixNanos, List<String> lines) throws NodeFailure {
            if (failure != null) {
                throw failure;
            }
            lines.forEach(line -> input.add(line.replace('"', '\'').replaceFirst("'id':\\d+,", "")));
            clocks.add(unixNanos);
            return new Step(
                    outputs.isEmpty() ? List.of() : List.of(outputs.remove(0).replace('\'', '"')), "", wakeNanos);
        }

        @Override
        public void close() {
            running--;
        }
    }

    private String ask(String fields, String... written) throws NoAnswer {
        outputs.addAll(List.of(written));
        return new String(translator.ask(("{" + fields + "}").replace('\'', '"').getBytes(UTF_8)), UTF_8)
                .replace('"', '\'');
    }

    private void start(int node, String... written) throws NoAnswer {
        ask("'event':'start','node':" + node + ",'now':0");
        ask("'event':'wake','node':" + node + ",'now':0,'id':1", written);
    }

    private String deliver(int from, int to, String body, String... written) throws NoAnswer {
        return ask("'event':'message','node':" + to + ",'now':0,'from':" + from + ",'body':" + body, written);
    }

    private void startBoth() throws NoAnswer {
        ask("'event':'reset','seed':1");
        start(0, INIT_OK, TOPOLOGY_OK);
        start(1, INIT_OK, TOPOLOGY_OK);
    }

    private static void assertRefused(Executable action, String... parts) {
        String message =
                String.valueOf(assertThrows(InvalidInputException.class, action).getMessage());
        Stream.of(parts).forEach(part -> assertTrue(message.contains(part), message));
    }

    @Test
    void nodesWithOneProcessIdRunButGetNoVerdictOnEqualIds() throws NoAnswer {
        translator = new Translator(
                new Maelstrom(MaelstromWorkload.UNIQUE_IDS, new Cluster(2, 1), Neighbours.LINE, 0, "wasi", List.of()),
                new Translator.Source() {
                    @Override
                    public RunningNode start(long seed) {
                        return new Scripted();
                    }

                    @Override
                    public Optional<String> processIdRemedy() {
                        return Optional.of("build it anew");
                    }
                });
        start(0, INIT_OK);
        start(1, INIT_OK);
        String reply = "{'src':'n0','dest':'c1','body':{'type':'generate_ok','id':%d}}";

        assertTrue(deliver(5, 0, "{}", reply.formatted(1)).contains("if your code reads it, build it anew"));
        assertTrue(deliver(5, 1, "{}", reply.formatted(2)).contains("'id':2"));
        assertTrue(deliver(5, 0, "{}", reply.formatted(1)).contains("'id':1"), "its own repetition is its fault");
        assertRefused(() -> deliver(5, 1, "{}", reply.formatted(1)), "n1 made an id that n0", "build it anew");
    }

    @Test
    void aNodeGetsInitAndThenItsTopology() throws NoAnswer {
        start(0, INIT_OK);
        assertEquals(
                List.of(
                        "{'src':'c0','dest':'n0','body':{'type':'init','node_id':'n0','node_ids':['n0','n1'],'msg_id':1}}",
                        "{'src':'c0','dest':'n0','body':{'type':'topology','topology':{'n0':['n1'],'n1':['n0']},'msg_id':2}}"),
                input);
    }

    @Test
    void noClientIsServedUntilEveryNodeKnowsItsNeighbours() throws NoAnswer {
        start(0, INIT_OK, TOPOLOGY_OK);
        start(1, INIT_OK);
        assertTrue(deliver(5, 0, "{'type':'read'}").contains("wait for init"));
        assertFalse(input.toString().contains("read"));
        deliver(0, 1, "{}", TOPOLOGY_OK);
        assertEquals("[]", ask("'event':'wake','node':0,'now':10,'id':1"));
        assertEquals("{'src':'c1','dest':'n0','body':{'type':'read'}}", input.get(input.size() - 1));
    }

    @Test
    void aForwardedRequestKeepsItsClient() throws NoAnswer {
        startBoth();
        String sent = deliver(5, 0, "{'type':'read'}", "{'src':'c1','dest':'n1','body':{'type':'read'}}");
        assertTrue(sent.startsWith("[{'do':'send','to':1,'type':'read','body':"), sent);
        deliver(0, 1, sent.substring(sent.indexOf("'body':") + 7, sent.length() - 2));
        assertEquals("{'src':'c1','dest':'n1','body':{'type':'read'}}", input.get(input.size() - 1));
    }

    @Test
    void aServiceAnswersOverTheNetwork() throws NoAnswer {
        startBoth();
        assertEquals(
                "[{'do':'send','to':1,'type':'write_ok','body':{'type':'write_ok','in_reply_to':7}}]",
                deliver(1, 3, "{'type':'write','key':1,'value':2,'msg_id':7}"));
    }

    @Test
    void stepsAtOneInstantSeeDifferentTimes() throws NoAnswer {
        start(0, INIT_OK, TOPOLOGY_OK);
        deliver(1, 0, "{}");
        assertEquals(3, clocks.stream().distinct().count());
    }

    @Test
    void aTimerIsSetOnceFollowsTheMonotonicClockAndIsCancelled() throws NoAnswer {
        startBoth();
        wakeNanos = OptionalLong.of(5_000_000);
        assertEquals(
                "[{'do':'wake','id':0,'name':'timer','after':4000000}]",
                ask("'event':'message','node':0,'now':-9000000000,'monotonic':1000000,'from':1,'body':{}"));
        assertEquals("[]", deliver(1, 0, "{}"));
        wakeNanos = OptionalLong.empty();
        assertEquals("[{'do':'cancel','id':0}]", deliver(1, 0, "{}"));
    }

    @Test
    void aNodeThatOnlyWakesAgainIsRefused() throws NoAnswer {
        startBoth();
        assertRefused(
                () -> {
                    for (int i = 0; i < 30_000; i++) {
                        ask("'event':'wake','node':0,'now':" + 1_000 * i + ",'id':0");
                    }
                },
                "n0 never becomes idle");
    }

    @Test
    void aMessageStormIsRefusedWithOneOfItsMessagesWhicheverServersGetThem() throws NoAnswer {
        startBoth();
        sendMany(1, 0, 300_000, 0);
        assertRefused(
                () -> sendMany(0, 1, 300_000, 0),
                "message storm",
                "from n0 to n1: {\"type\":\"error\"}",
                "workload.clients.rate");
    }

    @Test
    void neitherSteadyTrafficNorBusyClientsAreAStorm() throws NoAnswer {
        startBoth();
        sendMany(5, 0, 10, 0); // the first 5 s then have exactly as many other messages as allowed
        sendMany(1, 0, 510_000, 10_000);
        assertEquals(4 + 510_010, input.size());
    }

    private void sendMany(int from, int to, int count, long gapNanos) throws NoAnswer {
        for (int i = 0; i < count; i++) {
            ask("'event':'message','node':" + to + ",'now':" + gapNanos * i + ",'from':" + from
                    + ",'body':{'type':'error'}");
        }
    }

    @Test
    void aCrashedNodeStartsAfreshAndNoneOutlivesTheRun() throws NoAnswer {
        startBoth();
        ask("'event':'crash','node':0,'now':0");
        assertEquals(1, running);
        start(0);
        assertTrue(input.get(input.size() - 1).contains("'init'"));
        translator.close();
        assertEquals(0, running);
    }

    @ParameterizedTest
    @EnumSource(NodeFailure.Kind.class)
    void onlyTheExitOfANodeThatHasRunIsAVerdict(NodeFailure.Kind kind) throws NoAnswer {
        start(0, INIT_OK, TOPOLOGY_OK);
        failure = new NodeFailure(kind, "fails", "KeyError: 'x'\n");
        assertRefused(() -> start(1), "n1 ", "fails", "KeyError");
        Class<? extends Exception> expected =
                kind == NodeFailure.Kind.EXITED ? NoAnswer.class : InvalidInputException.class;
        assertThrows(expected, () -> deliver(1, 0, "{}"));
    }

    @Test
    void outputThatIsNoMessageIsRefusedWithItsLine() throws NoAnswer {
        startBoth();
        assertRefused(() -> deliver(1, 0, "{}", "got it"), "n0 wrote", "got it", "standard error");
        assertRefused(() -> deliver(1, 0, "{}", "{'type':'read_ok'}"), "not a message", "\"body\"");
        assertRefused(
                () -> deliver(1, 0, "{}", "{'src':'n0','dest':'lin-tso','body':{}}"), "lin-tso", "allowed: lin-kv");
    }

    @Test
    void aMessageToNobodyIsRefused() throws NoAnswer {
        startBoth();
        assertRefused(() -> deliver(1, 0, "{}", "{'src':'n0','dest':'n7','body':{}}"), "n0 wrote", "n7", "node_ids");
    }

    @Test
    void anErrorAtInitIsRefusedUnlessTheNodeHasAskedAnother() throws NoAnswer {
        String error = "{'src':'n0','dest':'c0','body':{'type':'error','code':0,'in_reply_to':1}}";
        start(0, "{'src':'n0','dest':'seq-kv','body':{}}");
        assertTrue(deliver(1, 0, "{}", error).contains("'warn','text':'n0 answered init with"));
        assertRefused(() -> start(1, error), "n1 answered init with");
    }

    @Test
    void silenceAfterInitIsRefusedUnlessTheNodeMayWaitForAnother() throws NoAnswer {
        start(0, "{'src':'n0','dest':'seq-kv','body':{}}");
        assertTrue(ask("'event':'end','now':0").contains("n0 did not answer init"));
        start(1, INIT_OK);
        assertRefused(() -> ask("'event':'end','now':0"), "n1 did not answer topology", "flush");
    }
}
