package io.omerta.sim.network.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.HeapLimit;
import io.omerta.sim.network.measured.Layout;
import io.omerta.sim.network.measured.TableOptions;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class LinkLimitTest {
    private static final TableOptions PLAIN = TableOptions.NONE;

    private static GraphBuilder graph(long heapBytes) {
        return new GraphBuilder(
                new FileNotes(), Topology.MOST_VERTICES, new HeapLimit(heapBytes, 0), Topology.ITEM_BYTES);
    }

    private static List<Consumer<GraphBuilder>> everyFormat(int links) {
        return List.of(
                graph -> EdgeLines.readTable("1,2\n".repeat(links), Layout.LINKS, PLAIN, graph, new FileNotes()),
                graph -> EdgeLines.readCaida("1|2|0\n".repeat(links), graph),
                graph -> EdgeLines.readRocketfuel("1 @here -> " + "<2> ".repeat(links), false, graph, new FileNotes()),
                graph -> Gml.read("graph [" + " edge [ source 1 target 2 ]".repeat(links) + " ]", graph),
                graph -> GraphMl.read(
                        "<graphml><graph>" + "<edge source='1' target='2'/>".repeat(links) + "</graph></graphml>",
                        graph));
    }

    @Test
    void everyFormatMayHaveAsManyLinksAsTheHeapHoldsAndNoMore() {
        everyFormat(3_200).forEach(reader -> reader.accept(graph(1 << 20)));
        for (Consumer<GraphBuilder> reader : everyFormat(3_201)) {
            assertEquals(
                    "the file has more than the limit of 3,200 links in a heap of 1 MiB",
                    assertThrows(DataError.class, () -> reader.accept(graph(1 << 20)))
                            .getMessage());
        }
    }

    @Test
    void aLargeHeapHasALimitToo() {
        graph(1L << 40).limitLinks(10_000_000, 0);
        assertEquals(
                "the graph has more than the limit of 10,000,000 links",
                assertThrows(DataError.class, () -> graph(1L << 40).limitLinks(10_000_001, 0))
                        .getMessage());
    }
}
