package io.omerta.scenarios.run;

import static io.omerta.scenarios.run.DataRuns.assertSays;
import static io.omerta.scenarios.run.DataRuns.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.network.topology.GraphFile;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopologiesTest {
    private DataRuns data;

    @BeforeEach
    void open(@TempDir Path folder) {
        data = new DataRuns(folder);
    }

    private static String network(String file, String keys) {
        return "preset: {topology: " + file + ", " + keys + "}, nodes: measured";
    }

    /** The delay from the first vertex to the last, and back. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '`',
            textBlock =
                    """
            g.gml ! routing: least-delay ! 5 ! 5 ! graph [ Note "of two / lines, #1" # three nodes / node [ id 7 ] node [ id 8 graphics [ x 1 ] ] node [ id 3 ] edge [ source 7 target 3 latency "9 ms" ] edge [ source 7 target 8 latency "2 ms" ] edge [ source 8 target 3 latency "3000 us" ] ]
            g.gml ! unit: ms ! 1 ! 4 ! graph [ node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 delay 1 ] edge [ source 1 target 0 delay 4 ] directed 1 ]
            g.gml ! delay_from_distance: true ! 50.04 ! 50.04 ! graph [ node [ id 0 Latitude 0 Longitude 10 ] node [ id 1 Latitude 45 Longitude 100 ] edge [ source 0 target 1 LinkSpeed "1" LinkSpeedUnits "G" LinkSpeedRaw 1.0E9 ] ]
            g.xml ! `` ! 5 ! 5 ! <graphml><key id="k" for="edge" attr.name="latency_ms"><default>2</default></key><graph><node id="a"/><node id="b"/><node id="c"/><edge source="a" target="b"/><edge source="b" target="c"><data key="k">3</data></edge></graph></graphml>
            g.txt ! edge_delay: 4 ms ! 8 ! 8 ! 64501|64502|-1|bgp / 64502|64503|0|mlp
            latencies.intra ! `` ! 5 ! 6 ! Oslo,+NO1 Lima,+PE2 2 / Lima,+PE2 Oslo,+NO1 3 / Lima,+PE2 Pune,+IN3 3
            weights.intra ! columns: {delay: weight}, unit: ms ! 2.5 ! 2.5 ! Oslo,+NO1 Lima,+PE2 2.5
            g.cch ! edge_delay: 4 ms ! 8 ! 8 ! 1 @Oslo,+NO + bb (1) &1 -> <2> {-9} =a.example r0 / 2 @Lima (2) -> <1> <3> =b.example r0 / -9 =c.example r1
            g.csv ! component: largest ! 5 ! 5 ! from,to,rtt_ms / x,y,1 / a,b,4 / a,b,8 / b,c,6
            """)
    void everyFormatIsRoutedByLeastDelay(String file, String keys, double there, double back, String text) {
        data.write(file, text);
        List<List<Double>> delays =
                data.load(network(file, keys)).mesh().network().preset().meanDelayMillis();

        assertEquals(there, delays.get(0).get(delays.size() - 1), 0.005);
        assertEquals(back, delays.get(delays.size() - 1).get(0), 0.005);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '`',
            textBlock =
                    """
            a b 1ms / c d 1ms ! g.txt:2: the graph is disconnected ... "c" ... component: largest
            a b 1ms / b c -2ms ! g.txt:2: the delay "-2ms" is negative
            a b 1ms / **a** c 1ms ! g.txt:2: a host is spelt in two ways
            a b 3 ! g.txt:1 ... "3" ... has no unit ... unit: ms
            from to weight / a b 3 ! g.txt:2 ... "weight 3" ... columns: {delay: NAME}
            a eu-west 1ms / EU_West b 1ms ! g.txt:2: a host is spelt in two ways
            graph [ node [ id 0 ] / edge [ source 0 target 4 ] ] ! g.txt:2 ... unknown node "4"
            graph [ node [ id 0 ] / edge [ source 0 ! g.txt:2: the file ends inside
            <graphml> / <graph></graphml> ! g.txt:2: not well-formed
            """)
    void badGraphsAreRefusedWithLineValueAndRemedy(String text, String message) {
        data.write("g.txt", text);
        data.assertRefused(message, network("g.txt", ""));
    }

    @Test
    void externalEntitiesAreRefused() {
        data.write("other.txt", "text");
        data.write(
                "g.xml",
                "<?xml version='1.0'?> / <!DOCTYPE g [<!ENTITY e SYSTEM '"
                        + data.folder().resolve("other.txt").toUri() + "'>]><graphml>&e;</graphml>");
        data.assertRefused("g.xml:2 ... external entities ... remove the declaration", network("g.xml", ""));
    }

    @Test
    void aFilePastTheLimitIsRefused() throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(data.folder().resolve("g.gml").toFile(), "rw")) {
            file.setLength(GraphFile.LONGEST_FILE + 1L);
        }
        data.assertRefused("67108865 bytes ... 64 MiB", network("g.gml", ""));
    }

    @Test
    void aPathHasTheLossOfAllItsEdgesAndTheRateOfTheSlowest() {
        data.write("g.csv", "from,to,delay_ms,loss,bandwidth / a,r,10,10 %,80 Mbit/s / r,b,20,20 %,8 Mbit/s");
        RunResult result = data.run(
                network("g.csv", ""),
                "network.nodes=2",
                "network.regions={a: 0.5, b: 0.5}",
                "workload={type: ping, interval: 20 ms, size: 1 kB, arrivals: periodic}");

        assertEquals(1 - 0.9 * 0.8, value(result, "network.drop_rate"), 0.015);
        assertEquals(31, value(result, "network.delay_mean"), 0.001);
        assertEquals(List.of(), result.warnings());
    }

    @Test
    void anOverloadedEdgeQueues() {
        data.write("g.csv", "from,to,delay_ms,bandwidth / a,b,10,80 kbit/s");
        String twiceItsRate = "workload={type: ping, interval: 50 ms, size: 1 kB, arrivals: periodic}";

        // A message sent at t arrives at 2 t, so those of the first 50 s arrive, after 25 s on average.
        assertEquals(25_000, value(data.run(network("g.csv", ""), twiceItsRate), "network.delay_mean"), 200);
    }

    @Test
    void selfLoopsAndHostRatesCountInATopologyAndAreWarnedOfInAnOverlay() {
        data.write(
                "g.gml",
                "graph [ node [ id 0 host_bandwidth_up \"800 Kbit\" ] edge [ source 0 target 0 latency \"3 ms\" jitter \"0 ms\" ] ]");
        RunResult result = data.run(network("g.gml", ""), "network.nodes=2", "workload.arrivals=periodic");

        assertEquals(4, value(result, "network.delay_mean"), 0.001);
        assertEquals(List.of(), result.warnings());
        assertSays(
                "\"latency\" ... network.preset.topology",
                data.run("preset: omerta, nodes: 2, overlay: {type: file, path: g.gml}")
                        .warnings());
    }

    @Test
    void anOverlayCanNameTheNodes() {
        data.write("as.txt", "64501|64502|-1 / 64502|64503|0");
        String network = "preset: omerta, nodes: overlay, loss: off, overlay: {type: file, path: as.txt}";
        RunResult withoutHub = data.run(
                network, "network.groups={hub: ['64502']}", "faults=[{type: crash, at: 0 s, nodes: {group: hub}}]");

        assertEquals(1, value(withoutHub, "network.drop_rate"), 0.02);
        data.assertRefused("network.nodes is 9 ... names 3 nodes", network, "network.nodes=9");
    }
}
