package io.omerta.scenarios.run;

import static io.omerta.scenarios.run.DataRuns.assertSays;
import static io.omerta.scenarios.run.DataRuns.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.TableOptions;
import io.omerta.sim.network.topology.GraphFormat;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as other tools export them are read rightly, or refused with the cause. */
class DataLayoutsTest {
    private static final String OVERLAY = "preset: omerta, nodes: overlay, overlay: {type: file, path: f}";
    private static final String CHURN = "faults=[{type: recorded-churn, at: 0 s, nodes: all, file: f, unit: s}]";

    private DataRuns data;

    @BeforeEach
    void open(@TempDir Path folder) {
        data = new DataRuns(folder);
    }

    private static String preset(String keys) {
        return "preset: {" + keys + "}, nodes: measured";
    }

    private List<List<Double>> delays(String keys) {
        return data.load(preset(keys)).mesh().network().preset().meanDelayMillis();
    }

    private static String overlay(String keys) {
        return OVERLAY.replace("path: f", "path: f, " + keys);
    }

    private int nodes(String network) {
        return data.load(network).mesh().network().nodes().count();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ",source,target / 0,7,8 / 1,8,9 / 2,9,5 / 3,5,7",
                "# FromNodeId\tToNodeId / 7\t8 / 8\t9 / 9\t5",
                "Calls / FROM;TO / anna;ben / ben;carl / carl;dora",
                "p q 3ms / q r 4ms / r s 1ms",
                "10|11|2 / 11|12|-1 / 12|11|1 / 12|13|0"
            })
    void theEndsOfLinksAreFound(String text) {
        data.write("f", text);
        assertEquals(4, nodes(OVERLAY));
    }

    /** Each has four nodes once the scenario has the key that the refusal names. */
    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            caller,callee / anna,ben / ben,carl / carl,dora ! f:1 ... header or data: "caller", "callee" ... columns: {from: "caller", to: "callee"} ! columns: {from: caller, to: callee}
            anna,ben / ben,carl / carl,dora ! header or data: "anna", "ben" ... header: false ! header: false
            node_1,node_2 / node_2,node_3 / node_3,node_4 ! header: false ! header: false
            Calls,2024 / caller,callee / anna,ben / ben,carl / carl,dora ! header or data ! columns: {from: caller, to: callee}
            source,a / a,b / source,target ! f:3 ... header below a title, or data ... header: false ! header: false
            ,u,v / 0,7,8 / 1,8,9 / 2,9,5 ! "", "u", "v" ... columns: {from: NAME, to: NAME} ! columns: {from: u, to: v}
            no,client,server / 11,p,x / 12,q,x / 13,q,y ! "no", "client", "server" ... columns ! columns: {from: client, to: server}
            1,1,2 / 2,2,3 / 3,3,4 / 4,4,1 / 5,1,3 / 6,2,4 ! no header ... "1", "1", "2" ... columns: {from: NAME, to: NAME} ! columns: {from: column 2, to: column 3}
            src,src_city,dst / a,oslo,b / b,oslo,c / c,lima,d ! "src", "src_city" ... columns: {from: NAME} ! columns: {from: src}
            """)
    void linksThatCanBeReadInTwoWaysAreRefusedWithTheKey(String text, String message, String keys) {
        data.write("f", text);
        data.assertRefused(message, OVERLAY);
        assertEquals(4, nodes(overlay(keys)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            from,to / a,b / b,c / Total,2 ! f:4 ... summary or data
            From:,Oslo,To:,Lima / from,to,day,week / a,b,1,1 ! f:2: both this row and line 1 may be the header
            from,to,remark / a,b,"new / b,c,old / c,d,old ! f:2: a quote is never closed
            from,to,delay / -,-,ms / a,b,1 ! f:2: a row of units
            Links from A to B / 1 2 / 2 3 ! f:2 ... 2 fields between blanks
            """)
    void rowsThatAreNoLinksAreNotReadAsLinks(String text, String message) {
        data.write("f", text);
        data.assertRefused(message, OVERLAY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 1 1 / 1 0 0 / 1 0 0",
                ",p,q,r / p,0,4,9 / q,4,0,0 / r,9,0,0",
                ",0,1,2 / 0,0.0,1.0,1.0 / 1,1.0,0.0,0.0 / 2,1.0,0.0,0.0",
                "1,1,0,0 / 1,1,1,0 / 0,1,1,1 / 0,0,1,1"
            })
    void anAdjacencyMatrixIsNamed(String text) {
        data.write("f", text);
        data.assertRefused("adjacency matrix ... from,to", OVERLAY);
    }

    @Test
    void jsonIsNamedWithTheTableToWrite() {
        data.write("f", "[ / {\"source\": 1, \"target\": 2}]");
        data.assertRefused("JSON ... from,to", OVERLAY);
        data.assertRefused("JSON ... from,to,delay_ms", preset("delays: f, measured: one-way"));
        data.assertRefused("JSON ... host,start,end", "preset: omerta, nodes: 2", CHURN);
    }

    @ParameterizedTest
    @ValueSource(strings = {",p,q / p,,4 / q,4, / r,7,9", ",p,q,r / p,,4,7 / q,4,,9"})
    void aMatrixWithGapsNeedNotBeSquare(String text) {
        data.write("f", text);
        data.assertRefused("not square ... gaps", preset("delays: f, measured: one-way"));
        List<List<Double>> delays = delays("delays: f, measured: one-way, unit: ms, gaps: drop");
        assertEquals(
                List.of(7.0, 9.0), List.of(delays.get(0).get(2), delays.get(2).get(1)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "peer,timestamp,action / p,60,JOIN / p,0,JOIN / q,10,JOIN / p,30,LEAVE",
                "time host state / 30 p down / 10 q up / 60 p up / 70 p up",
                "time,host,status,rack / 1700000000,p,true,4 / 1700000010,q,true,4 / 1700000030,p,false,4 / 1700000060,p,true,4"
            })
    void joinsAndLeavesBecomeSessions(String text) {
        data.write("f", text);
        assertEquals(
                70 + 90,
                value(data.run("preset: omerta, nodes: 2", "workload.arrivals=periodic", CHURN), "network.sent"),
                1);
    }

    @Test
    void aRateOrShareInAnEdgeListWithoutAHeaderIsNotLeftOut() {
        data.write("f", "p,q,4 ms,9 kbit/s,100 %");

        data.assertRefused("\"column 5\" may hold it ... columns: {loss: NAME}", preset("topology: f"));
        data.assertRefused(
                "\"column 4\" may hold it ... columns: {bandwidth: NAME}",
                preset("topology: f, columns: {loss: column 5}"));
        String named = preset("topology: f, columns: {loss: column 5, bandwidth: column 4}");
        assertEquals(0, DataRuns.value(data.run(named), "ping.delivered"));
    }

    @Test
    void numberedEventsAreNotGuessed() {
        data.write("f", "host,time,event / p,0,0 / p,1,1");
        data.assertRefused("f:2 ... neither a join nor a leave", "preset: omerta, nodes: 2", CHURN);
    }

    @Test
    void verticesWithoutCoordinatesLieBetweenTheirNeighboursAcrossTheDateLine() {
        data.write(
                "f",
                "graph [ node [ id 0 lat 0 lon 150 ] / node [ id 1 ] node [ id 2 ] node [ id 3 lat 0 lon -120 ]"
                        + " edge [ source 0 target 1 ] edge [ source 1 target 2 ] edge [ source 2 target 3 ] ]");
        String keys = "topology: f, delay_from_distance: true";
        data.assertRefused("f:2 ... \"1\" has no coordinates ... missing_coordinates", preset(keys));
        assertSays(
                "faster than light ... missing_coordinates",
                data.load(preset(keys + ", edge_delay: 1 ms")).notes().warnings());
        List<Double> delays = delays(keys + ", missing_coordinates: neighbours").get(0);
        assertEquals(50.04 / 3, delays.get(1), 0.01);
        assertEquals(50.04, delays.get(3), 0.01);
    }

    @Test
    void aCompleteGraphCanKeepItsMeasuredEdges() {
        data.write("f", "p q 3ms / q r 4ms / p r 30ms");
        data.assertRefused("routing: direct", preset("topology: f"));
        assertEquals(
                List.of(),
                data.load(preset("topology: f, routing: least-delay")).notes().warnings());
        assertEquals(7, delays("topology: f, routing: least-delay").get(2).get(0));
        assertEquals(30, delays("topology: f, routing: direct").get(2).get(0));
    }

    /** Each file is damaged at its end, which a reader that stops at the limit never sees. */
    @Test
    void theLimitOfVerticesIsCheckedWhileReading() {
        for (List<String> format : List.of(
                List.of("graph [\n", "node [ id # ]\n"),
                List.of("<graphml><graph>", "<node id='#'/>"),
                List.of("from,to\n", "#,0\n"),
                List.of("", "#|0|-1\n"))) {
            String text = IntStream.range(0, 500)
                    .mapToObj(i -> format.get(1).replace("#", "" + i))
                    .collect(Collectors.joining("", format.get(0), "<"));
            assertSays(
                    "limit of 300 nodes",
                    assertThrows(DataError.class, () -> GraphFormat.read("f", text, null, TableOptions.NONE, 300)));
        }
    }

    @Test
    void problemsBeyondAThousandAreOnlyCounted() {
        Problems problems = new Problems();
        Span span = Span.whole(Source.file("f", ""));
        IntStream.range(0, 5000).forEach(i -> problems.add(span, "problem " + i, ""));
        assertEquals(1000, problems.inOrder().size());
        assertSays("problem 0 ... and 4980 more", problems.render());
    }
}
