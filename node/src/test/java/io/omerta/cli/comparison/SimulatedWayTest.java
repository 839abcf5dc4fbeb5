package io.omerta.cli.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.proxy.Way.Datagram;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Subject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedWayTest {
    private static final long MILLI = 1_000_000;
    private static final Datagram SENT = new Datagram(0, 1, new byte[100]);

    private static Subject.Mesh mesh(String fault) {
        String text =
                """
                schema_version: 1
                title: Two nodes
                duration: 1 min
                network:
                  preset: omerta
                  nodes: 2
                  loss: off
                  links: [{from: node_0, to: node_1, delay: 50 ms}]
                workload: {type: ping}
                faults: [%s]
                """
                        .formatted(fault);
        return ScenarioLoader.loadText("test", text, Path.of(""), List.of()).mesh();
    }

    private static final String ALL_LOST = "{type: loss, at: 1 s, duration: 1 s, nodes: all, probability: 1.0}";

    @Test
    void aDatagramArrivesWhenTheScenarioSays() {
        SimulatedWay way = new SimulatedWay(mesh(""), 1);
        way.take(SENT, 10 * MILLI);
        assertTrue(way.nextNanos() >= 60 * MILLI, way.nextNanos() + " ns");
        assertEquals(List.of(), way.arrived(59 * MILLI));
        assertEquals(List.of(SENT), way.arrived(way.nextNanos()));
        assertEquals(Long.MAX_VALUE, way.nextNanos());
    }

    @Test
    void faultsCountFromTheBeginOfTheScenario() {
        SimulatedWay way = new SimulatedWay(mesh(ALL_LOST), 1);
        way.take(SENT, 1_500 * MILLI);
        assertEquals(List.of(SENT), way.arrived(2_000 * MILLI));
        way.begin(2_000 * MILLI);
        way.take(SENT, 3_500 * MILLI);
        assertEquals(List.of(), way.arrived(3_900 * MILLI));
        way.take(SENT, 4_100 * MILLI);
        assertEquals(List.of(SENT), way.arrived(4_900 * MILLI));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            {type: crash, at: 1 s, duration: 1 s, nodes: all}                | affects a node itself
            {type: pause, at: 1 s, duration: 1 s, nodes: all}                | affects a node itself
            {type: clock, at: 1 s, nodes: all, offset: 1 s}                  | affects a node itself
            {type: churn, at: 1 s, nodes: all, session: 5 s, absence: 1 s}   | affects a node itself
            {type: crash-after, nodes: all, step: receive, nth: 1}           | affects a node itself
            {type: disk, at: 1 s, nodes: all, flush_time: 1 s}               | affects a node itself
            {type: drop-message, messages: [ping], nth: 1}                   | chooses messages by their type
            """)
    void whatANetworkCannotDoToLiveNodesIsRefused(String fault, String reason) {
        Subject.Mesh mesh = mesh(ALL_LOST + ", " + fault);
        String message = assertThrows(InvalidInputException.class, () -> new SimulatedWay(mesh, 1))
                .getMessage();
        assertTrue(message.startsWith("faults[1] " + reason), message);
    }
}
