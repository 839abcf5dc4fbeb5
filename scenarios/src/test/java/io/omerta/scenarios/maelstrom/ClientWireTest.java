package io.omerta.scenarios.maelstrom;

import static io.omerta.scenarios.maelstrom.MaelstromWorkload.BROADCAST;
import static io.omerta.scenarios.maelstrom.MaelstromWorkload.G_COUNTER;
import static io.omerta.scenarios.maelstrom.MaelstromWorkload.LIN_KV;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.program.Dialect.Wire.Reply;
import io.omerta.sim.history.Call;
import io.omerta.sim.history.Checkers;
import io.omerta.sim.history.History;
import io.omerta.sim.history.Judgement;
import io.omerta.sim.history.Operation.Outcome;
import io.omerta.sim.network.client.Request;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientWireTest {
    private static final Call READ = Call.of(Call.READ);
    private static final Call CAS = new Call(Call.CAS, 1, 7, 3);

    private ClientWire wire = new ClientWire(LIN_KV, true, owed(0), history -> List.of());
    private long nanos;

    private static Availability owed(double share) {
        return new Availability(share, new Cluster(1, 1), Long.MAX_VALUE, List.of());
    }

    private @Nullable Reply reply(MaelstromWorkload workload, Call call, String fields) {
        wire = new ClientWire(workload, true, owed(0), history -> List.of());
        wire.request(new Request(42, 9, 0, call));
        return wire.reply(9, "{\"in_reply_to\":1," + fields.replace('\'', '"') + "}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ECHO       | {type:echo,echo:Please echo N,msg_id:N}
                    UNIQUE_IDS | {type:generate,msg_id:N}
                    BROADCAST  | {type:broadcast,message:N,msg_id:N} {type:read,msg_id:N}
                    G_SET      | {type:add,element:N,msg_id:N} {type:read,msg_id:N}
                    G_COUNTER  | {type:add,delta:N,msg_id:N} {type:read,msg_id:N}
                    PN_COUNTER | {type:add,delta:-N,msg_id:N} {type:add,delta:N,msg_id:N} {type:read,msg_id:N}
                    LIN_KV     | {type:cas,key:N,from:N,to:N,msg_id:N} {type:read,key:N,msg_id:N} {type:write,key:N,value:N,msg_id:N}
                    """)
    void requestsHaveMaelstromsFields(MaelstromWorkload workload, String forms) {
        wire = new ClientWire(workload, true, owed(0), history -> List.of());
        RandomStream random = new RandomStreams(1).stream("calls");
        Set<String> seen = new TreeSet<>();
        for (long id = 1; id <= 200; id++) {
            String body = wire.request(new Request(id, 9, 0, workload.draw(random, id, key -> null)))
                    .body();
            seen.add(body.replaceAll("\\d+", "N").replace("\"", ""));
        }
        assertEquals(forms, String.join(" ", seen));
    }

    @Test
    void eachClientCountsItsMessagesFromOne() {
        assertTrue(wire.request(new Request(5, 8, 0, READ)).body().endsWith("\"msg_id\":1}"));
        assertTrue(wire.request(new Request(6, 9, 0, CAS)).body().endsWith("\"from\":3,\"to\":7,\"msg_id\":1}"));
        assertEquals(new Reply(6, Outcome.OK, true), wire.reply(9, "{\"type\":\"cas_ok\",\"in_reply_to\":1}"));
    }

    @ParameterizedTest
    @CsvSource({
        "0,UNKNOWN",
        "1,FAILED",
        "10,FAILED",
        "11,FAILED",
        "12,FAILED",
        "13,UNKNOWN",
        "14,FAILED",
        "20,FAILED",
        "21,FAILED",
        "22,FAILED",
        "30,FAILED",
        "1000,UNKNOWN",
        "null,UNKNOWN"
    })
    void anErrorIsDefiniteOnlyIfMaelstromSaysSo(String code, Outcome outcome) {
        assertEquals(new Reply(42, outcome, null), reply(LIN_KV, CAS, "'type':'error','code':" + code));
    }

    @Test
    void aMissingKeyIsTheResultOfAReadOfAKeyButNotOfACounter() {
        assertEquals(new Reply(42, Outcome.OK, null), reply(LIN_KV, READ.at(1), "'type':'error','code':20"));
        assertEquals(new Reply(42, Outcome.FAILED, null), reply(G_COUNTER, READ, "'type':'error','code':20"));
    }

    @Test
    void gosNullIsAnEmptyList() {
        assertEquals(new Reply(42, Outcome.OK, List.of()), reply(BROADCAST, READ, "'type':'read_ok','messages':null"));
    }

    @Test
    void aMessageThatAReadListsTwiceCountsOnceWithAWarning() {
        assertEquals(
                new Reply(42, Outcome.OK, List.of(1L, 2L)),
                reply(BROADCAST, READ, "'type':'read_ok','messages':[1,2,1]"));
        assertTrue(wire.notices(List.of(), 0).toString().contains("a message twice"));
    }

    @ParameterizedTest
    @CsvSource({"true, FAILED, false", "true, UNKNOWN, false", "true, OK, true", "false, FAILED, true"})
    void aDrawnKindOfOperationThatNeverSucceedsLeavesNoEvidence(boolean isDrawn, Outcome ofCas, boolean isEvidence) {
        History history = new History(LIN_KV.checker(), () -> nanos, Integer::toString);
        record(history, 1, Call.of(Call.WRITE, 3).at(1), null);
        record(history, 2, READ.at(1), 3);
        history.call(3, 9, 0, CAS, false);
        history.complete(3, 9, ofCas, true);

        var check = new ClientWire(LIN_KV, isDrawn, owed(0), any -> List.of())
                .weighed(history.judge(100).check(), history.operations());

        assertEquals(isEvidence, check.exercised());
        assertEquals(!isEvidence, check.measured().equals("no cas succeeded"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    BROADCAST | 'messages':[],'value':1 | has the further field "value"
                    LIN_KV    | 'value':1,'key':1       | has the further field "key"
                    LIN_KV    | 'value':1,'msg_id':null | has no integer as "msg_id"
                    G_COUNTER | 'value':1.0             | has no integer as "value"
                    G_SET     | 'elements':[]           | lacks the field "value"
                    """)
    void aReplyOutsideMaelstromsSchemaIsNamedAndNoSuccess(MaelstromWorkload workload, String fields, String flaw) {
        assertEquals(new Reply(42, Outcome.UNKNOWN, null), reply(workload, READ, "'type':'read_ok'," + fields));
        assertTrue(wire.notices(List.of(), 0).toString().contains(flaw));
    }

    @Test
    void readsOfAKeyThatWasNeverWrittenAreNoEvidence() {
        History history = new History(LIN_KV.checker(), () -> nanos, Integer::toString);
        record(history, 1, READ.at(1), null);
        assertEquals(Judgement.idle("no write succeeded"), history.judge(100).judgement());
        record(history, 2, Call.of(Call.WRITE, 7).at(1), null);
        assertEquals(Judgement.HOLDS, history.judge(100).judgement());
        record(history, 3, READ.at(1), null);
        assertEquals(Judgement.Kind.VIOLATED, history.judge(100).judgement().kind());
    }

    @ParameterizedTest
    @CsvSource({"0.75, true", "0.76, false", "1, false"})
    void availabilityIsTheShareOfOperationsThatSucceed(double share, boolean holds) {
        History history = new History(Checkers.BROADCAST, () -> nanos, Integer::toString);
        IntStream.rangeClosed(1, 3).forEach(millis -> record(history, millis, READ, List.of()));
        history.call(4, 9, 0, READ, false);
        history.complete(4, 9, Outcome.UNKNOWN, null);
        history.call(5, 9, 0, READ, false); // still waits
        assertTrue(wire.check(history.operations(), 0).isEmpty());
        wire = new ClientWire(BROADCAST, true, owed(share), operations -> List.of());
        assertEquals(holds, wire.check(history.operations(), 0).orElseThrow().held());
    }

    @Test
    void aMalformedReplyDecidesNothingAndIsReported() {
        assertEquals(new Reply(42, Outcome.UNKNOWN, null), reply(BROADCAST, READ, "'type':'read_ok','value':[]"));
        assertNull(wire.reply(9, "{\"type\":\"read_ok\"}"));
        String notices = wire.notices(List.of(), 0).toString();
        assertTrue(notices.contains("the field \"messages\"") && notices.contains("in_reply_to is not"), notices);
    }

    @ParameterizedTest
    @CsvSource({
        "GRID, 5, 3 1;4 2 0;1;0 4;1 3",
        "LINE, 3, 1;0 2;1",
        "TOTAL, 3, 1 2;0 2;0 1",
        "TREE, 5, 1 2;0 3 4;0;1;1",
        "TREE3, 5, 1 2 3;0 4;0;0;1",
        "TREE4, 6, 1 2 3 4;0 5;0;0;0;1"
    })
    void topologiesAreMaelstroms(Neighbours topology, int nodes, String expected) {
        assertEquals(
                expected,
                IntStream.range(0, nodes)
                        .mapToObj(node -> topology.of(node, nodes)
                                .mapToObj(Integer::toString)
                                .collect(Collectors.joining(" ")))
                        .collect(Collectors.joining(";")));
    }

    @Test
    void anElementIsStableAfterTheLastReadThatLacksItAndALostOneNever() {
        History history = new History(Checkers.BROADCAST, () -> nanos, Integer::toString);
        for (int element = 1; element <= 3; element++) {
            record(history, 100 + element, Call.of(Call.BROADCAST, element), null);
        }
        record(history, 150, READ, List.of(1, 2));
        record(history, 402, READ, List.of(1));
        record(history, 900, READ, List.of(1, 2));
        assertArrayEquals(new double[] {0, 300}, Efficiency.stableMillis(history.operations()));
    }

    private void record(History history, long millis, Call call, @Nullable Object result) {
        nanos = millis * 1_000_000;
        history.call(millis, 9, 0, call, millis == 900);
        history.complete(millis, 9, Outcome.OK, result);
    }

    @Test
    void aLineIsPassedOnAsItWasSpeltOrRefused() {
        List<String> values = List.of(
                "1.50",
                "-0",
                "1e400",
                "\"ü\\n\\u00e9😀\"",
                "null",
                "true",
                "[ 1 ,{} ]",
                "{\"a\" : []}",
                "9".repeat(2_000));
        RandomStream random = new RandomStreams(1).stream("lines");
        for (int i = 0; i < 2_000; i++) {
            String one = values.get(random.nextInt(values.size()));
            String other = values.get(random.nextInt(values.size()));
            String gap = " ".repeat(random.nextInt(2));
            String line = gap + "{\"é\":" + gap + one + gap + ",\"b\":" + other + gap + "}";
            Members members = Objects.requireNonNull(Members.of(line + "\r"));
            assertEquals(List.of(one, other), List.of(members.json("é"), members.json("b")));
            assertNull(Members.of(line.substring(0, random.nextInt(line.length()))));
            assertNull(Members.of(line + line));
        }
    }
}
