package io.omerta.sim.network;

import static io.omerta.sim.network.TestNetwork.nodes;
import static io.omerta.sim.network.TestNetworks.MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.lie.Liars;
import io.omerta.sim.network.lie.Lie;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.Notice;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Lies in the messages of a plug-in. */
final class LiarsTest {
    private final TestNetwork network = TestNetwork.plain(TestNetworks.fast(3));

    private static Lie lie(Lie.Type type, boolean toHalf, String... messages) {
        return new Lie(type, nodes(0), List.of(messages), toHalf, 1, 100 * MILLIS);
    }

    /** Node 0 sends each node its number, and node 1 sends 7. */
    private Liars run(Lie... lies) {
        Liars liars = new Liars(
                network.network(),
                new RandomStreams(1),
                List.of(lies),
                (message, stream) -> message.with(message.payload() + 100, null));
        for (int to = 0; to < 3; to++) {
            liars.send(0, to, 0, 1, to, null);
        }
        liars.send(1, 2, 0, 1, 7, null);
        network.run();
        return liars;
    }

    private List<Long> arrived() {
        return network.arrived().stream().sorted().toList();
    }

    @Test
    void aLiarWithholdsFromAllButItself() {
        run(lie(Lie.Type.WITHHOLD, false));
        assertEquals(List.of(0L, 7L), arrived());
    }

    @Test
    void liesApplyInOrderAndToTheirHalf() {
        run(lie(Lie.Type.ALTER, true), lie(Lie.Type.REPEAT, false, "message"));
        assertEquals(List.of(0L, 2L, 2L, 7L, 101L, 101L), arrived());
    }

    @Test
    void aCrashedLiarRepeatsNothing() {
        network.faults(new Fault.Crash(50 * MILLIS, MILLIS, nodes(0), false, Fault.InFlight.DELIVER));
        run(lie(Lie.Type.REPEAT, false));
        assertEquals(List.of(0L, 1L, 2L, 7L), arrived());
    }

    @Test
    void aLieThatMetNoMessageIsReported() {
        Liars liars = run(lie(Lie.Type.ALTER, false), lie(Lie.Type.WITHHOLD, false, "other"));
        assertEquals(
                List.of("workload.liars[1]"),
                liars.notices().stream().map(Notice::subject).toList());
    }
}
