package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.NetworkModel;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.network.overlay.OverlaySpec.Link;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.random.RandomStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MeasuredNetworkTest {
    private static final List<List<Double>> DELAYS =
            List.of(List.of(10.0, 10.0, 20.0), List.of(10.0, 10.0, 30.5), List.of(20.0, 30.5, 20.0));

    @TempDir
    Path folder;

    /** The same delays as tables that people save. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                ",a,b,c\na,0,20,40\nb,20,0,61\nc,40,61,0\n",
                "\uFEFF;a;b;c\r\na;;20;40\r\nb;20;;61,0\r\nc;40;61,0;\r\n\r\n",
                "host\tc\tb\ta\na\t40\t20\t0\nb\t61\t0\t20\nc\t0\t61\t40\n",
                "from,to,rtt_ms\na,b,20\na,c,40\nb,c,61\n",
                "\"a\",\"b\",20\n\"b\",\"a\",20\n\"a\",\"c\",40\n\"b\",\"c\",61\n",
                "# measured in March\na b 20\na c 40\nb c 61\n",
                "host,a,b,c,\na,0,20,40,\nb,20,0,61,\nc,40,61,0,\n",
                "host,a,b,c,remarks\na,0,20,40,checked\nb,20,0,61,checked\nc,40,61,0,checked\n",
                "HOST,A,B,C\na,-,20,40\nb,20,-,61\nc,40,NA,-\n",
                "c,b,a,host\n40,20,0,a\n61,0,20,b\n0,61,40,c\n",
                "b,c,a\na,20,40,0\nb,0,61,20\nc,61,0,40\n",
                "sep=;\nfrom;to;delay\na;b;20,0\na;c;40\nb;c;61\n",
                ",from,to,rtt\n1,a,b,20\n2,a,c,40\n3,b,c,61\n",
                "from,to,probes,RTT (ms)\na,b,5,20\na,c,5,40\nb,c,5,61\n",
                "Delay,Target,Source\n20,b,a\n40,c,a\n61,c,b\n"
            })
    void tablesOfDelaysAreReadAsPeopleSaveThem(String table) throws IOException {
        NetworkModel network =
                load(table, "measured: round-trip, unit: ms").mesh().network();

        assertEquals(DELAYS, network.preset().meanDelayMillis());
        assertEquals(
                List.of("a", "b", "c"),
                ((NetworkModel.Listed) network.nodes())
                        .members().stream().map(node -> node.id()).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ",1,2,3\n1,0,20,40\n2,20,0,61\n3,40,61,0\n",
                "host,17,4,9\n17,,20,40\n4,20,,61\n9,40,61,\n",
                "0,20,40\n20,0,61\n40,61,0\n"
            })
    void numbersThatNameHostsAreNoDelays(String table) throws IOException {
        assertEquals(
                DELAYS,
                load(table, "measured: round-trip, unit: ms")
                        .mesh()
                        .network()
                        .preset()
                        .meanDelayMillis());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            value = {",1,2,3/1,,20,40/2,20,,61/3,40,61, ! true", ",20,40/20,,61/40,61, ! false"})
    void aMatrixOfNumbersWithAnEmptyDiagonalNeedsTheKeyHeader(String rows, boolean header) throws IOException {
        String table = rows.replace('/', '\n');
        assertRefused(table, "line 1: this row may be a header or data");
        assertEquals(
                DELAYS,
                load(table, "measured: round-trip, unit: ms, header: " + header)
                        .mesh()
                        .network()
                        .preset()
                        .meanDelayMillis());
    }

    @Test
    void readingsOfOneTableShareItsRowsUnlessItMeansSomethingElse() throws IOException {
        List<Double> row = firstRow("measured: one-way, unit: ms");

        assertSame(row, firstRow("measured: one-way, unit: ms, upload: 1 Mbit/s"));
        assertEquals(List.of(8.0, 8.0), row);
        assertEquals(List.of(4.0, 4.0), firstRow("measured: round-trip, unit: ms"));
        assertEquals(List.of(8000.0, 8000.0), firstRow("measured: one-way, unit: s"));
    }

    private List<Double> firstRow(String keys) throws IOException {
        return load("a,b,8\n", keys).mesh().network().preset().meanDelayMillis().get(0);
    }

    @Test
    void nodesThatAreSpreadOverHostsLoseAsTheirHostsDo() throws IOException {
        Files.writeString(folder.resolve("hosts.csv"), "host,loss\nb,50 %\n");
        var preset = load("a,b,2 ms\n", "measured: one-way, hosts: hosts.csv")
                .mesh()
                .network()
                .preset();

        NodePopulation nodes = NodePopulation.of(preset, 40, new RandomStreams(1));

        for (int node = 0; node < nodes.nodes(); node++) {
            assertEquals(nodes.regionOf(node) == preset.regionIndex("b") ? 0.5 : 0, nodes.loss(node));
        }
    }

    @Test
    void aTableOfHostsThatSaysNothingOfThemIsRefused() throws IOException {
        Files.writeString(folder.resolve("hosts.csv"), "host,up,down\nb,1 Mbit/s,2 Mbit/s\n");

        assertTrue(messageOf("a,b,2 ms\n", "measured: one-way, hosts: hosts.csv")
                .contains("host_columns: {host: NAME, upload: NAME}"));
    }

    @Test
    void oneWayDelaysAreTakenWholeAndInTheirUnit() throws IOException {
        assertEquals(
                2000.0,
                load("a,b,2\n", "measured: one-way, unit: s")
                        .mesh()
                        .network()
                        .preset()
                        .meanDelayMillis()
                        .get(0)
                        .get(1));
    }

    @Test
    void hostsHaveTheirRatesAndLosses() throws IOException {
        Files.writeString(folder.resolve("hosts.csv"), "Host,Upload,Loss\nb,20 Mbit/s,1 %\n");

        var preset = load("a,b,2 ms\n", "measured: one-way, hosts: hosts.csv")
                .mesh()
                .network()
                .preset();

        assertEquals(20_000_000, preset.regions().get(1).uploadBitsPerSecond());
        assertEquals(1_000_000_000, preset.regions().get(0).uploadBitsPerSecond());
        assertEquals(0.01, preset.accessTypes().get(1).lossProbability());
    }

    /** One system writes é as a letter, another as an e and an accent. */
    @Test
    void aHostHasOneNameHoweverItsAccentsAreWritten() throws IOException {
        Files.writeString(folder.resolve("hosts.csv"), "host,upload\nMe\u0301xico,20 Mbit/s\n");

        var preset = load("M\u00E9xico,b,2 ms\n", "measured: one-way, hosts: hosts.csv")
                .mesh()
                .network()
                .preset();

        assertEquals(20_000_000, preset.regions().get(0).uploadBitsPerSecond());
    }

    @Test
    void whatIsWrongWithATableIsSaidWithItsLine() {
        assertRefused(",a,b\na,0,1\n", "line 1: the matrix is not square: there are 1 rows and 2 columns");
        assertRefused(",a,b\na,0,1\nc,1,0\n", "line 1: there is a column for \"b\" and no row");
        assertRefused(",a,b,c\na,0,1,2\nb,1,0,3\nc,2,3\n", "line 4: the matrix is not square");
        assertRefused("a,b,1\nb,c,1\n", "there is no delay above 0 for 2 pairs: a to c, c to a");
        assertRefused("a,b,1\na,b,2\n", "line 2: the delay from a to b was given before as 1.0");
        assertRefused(
                "from,to,delay\na,b,\"1,23,0\"\n", "line 2: \"1,23,0\" is not a valid delay; write a number without");
        assertRefused(",a,b\na,0,slow\nb,1,0\n", "line 2: \"slow\" is not a valid delay");
        assertRefused("", "the table has no rows");
        assertRefused("a,b,-3\n", "line 1: the delay \"-3\" between two hosts is not above 0");
    }

    @Test
    void whetherDelaysAreThereAndBackMustBeSaid() {
        assertTrue(messageOf("a,b,1\n", "unit: ms").contains("missing key \"measured\" in network.preset"));
    }

    /** The same links as files that people have. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 1\n1 0\n1 2\n2 1\n",
                "source,target,weight\nnode_0,node_1,0.5\nnode_1,node_2,1\n",
                "0;1\r\n1;2\r\n",
                "sep=,\nweight,to,from\n0.5,1,0\n1,2,1\n",
                "graph [\n  node [ id 7 label \"x\" ]\n  node [ id 8 ]\n  node [ id 3 ]\n"
                        + "  edge [ source 7 target 8 latency \"10 ms\" ]\n  edge [\n source 8\n target 3 ] ]\n"
            })
    void linksAreReadAsPeopleHaveThem(String text) throws IOException {
        String name = text.startsWith("graph") ? "links.gml" : "links.txt";
        Files.writeString(folder.resolve(name), text);

        Scenario scenario = scenario("{preset: omerta, nodes: 3, overlay: {type: file, path: " + name + "}}");

        assertEquals(
                new OverlaySpec.Explicit(List.of(new Link(0, 1), new Link(1, 2))),
                scenario.mesh().network().overlay());
    }

    @Test
    void anEmptyFileOfLinksIsRefused() throws IOException {
        Files.writeString(folder.resolve("links.txt"), "\n");

        assertTrue(assertThrows(
                        InvalidInputException.class,
                        () -> scenario("{preset: omerta, nodes: 3, overlay: {type: file, path: links.txt}}"))
                .getMessage()
                .contains("the file has no links"));
    }

    private void assertRefused(String table, String message) {
        String refusal = messageOf(table, "measured: round-trip, unit: ms");
        assertTrue(refusal.contains("delays delays.csv: " + message), refusal);
    }

    private String messageOf(String table, String keys) {
        return String.valueOf(assertThrows(InvalidInputException.class, () -> load(table, keys))
                .getMessage());
    }

    private Scenario load(String table, String keys) throws IOException {
        Files.writeString(folder.resolve("delays.csv"), table);
        return scenario("{preset: {delays: delays.csv, " + keys + "}, nodes: measured}");
    }

    private Scenario scenario(String network) {
        return ScenarioLoader.loadText(
                "test.yaml",
                "schema_version: 1\nduration: 1 s\nworkload: {type: ping}\nnetwork: " + network + "\n",
                folder,
                List.of());
    }
}
