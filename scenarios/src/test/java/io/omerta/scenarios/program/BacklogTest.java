package io.omerta.scenarios.program;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.MeshNetwork;
import io.omerta.sim.kernel.BeyondLimit;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.random.RandomStreams;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class BacklogTest {
    @Test
    void messagesThatAnswerEachOtherInNoTimeAreNamed() {
        Scenario scenario = ScenarioLoader.loadText(
                "s.yaml",
                """
                schema_version: 2
                duration: 1 s
                network: {preset: omerta, nodes: 2, loss: off, links: [{from: node_0, to: node_1, delay: 0 ms}]}
                workload: {type: program, command: [python3]}
                """,
                Path.of("."),
                List.of());
        Network network = MeshNetwork.build(
                scenario.mesh().network(), new PrimitiveKernel(scenario.queue()), new RandomStreams(1));
        int echo = network.messageKind(
                "echo",
                new Backlog(network).counting((to, from, hash, bytes, body) -> network.send(to, from, 0, 0, 0, null)));
        network.send(0, 1, echo, 0, 0, null);

        Throwable failure = assertThrows(RuntimeException.class, () -> {
            for (int i = 0; i < 1_000_000; i++) {
                network.kernel().step();
            }
        });
        String message = (failure instanceof BeyondLimit ? failure : failure.getCause()).getMessage();
        assertTrue(message.matches("time stands still at 0 s: node_1 .* the type \"echo\".*"), message);
    }
}
