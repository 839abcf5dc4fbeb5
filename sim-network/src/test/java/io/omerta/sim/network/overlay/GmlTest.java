package io.omerta.sim.network.overlay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.network.measured.Table;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GmlTest {
    @ParameterizedTest
    @ValueSource(strings = {"  Note \"of two\n lines, #1\"\n", "  # three nodes\n\n"})
    void neitherATextNorACommentHidesTheNodeAfterIt(String before) {
        String text =
                "graph [\n" + before + "node [ id 0 ] node [ id 1 ] node [ id 2 ]\nedge [ source 1 target 2 ] ]\n";
        assertEquals(List.of(new Table.Row(5, List.of("1", "2"))), Gml.edges(text));
    }
}
