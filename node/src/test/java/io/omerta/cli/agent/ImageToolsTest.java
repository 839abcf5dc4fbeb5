package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.LoneNode;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.service.RunningNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageToolsTest {
    @TempDir
    Path folder;

    private static String boot(ImageTools tools, String image) throws Exception {
        AgentTool rent = new AgentTool("machine_rent", "", false, new ToolInput(), (arguments, say) -> "{}");
        return tools.pulling(rent).action().run(new ToolArguments(Map.of("image", image)), line -> {});
    }

    @Test
    @SuppressWarnings("try") // the node only has to run
    void anAgentBootsAPrivateImageOnlyIfItIsShared() throws Exception {
        LoneNode node = LoneNode.create(folder.resolve("node"));
        node.addImage("public", true);
        for (String name : List.of("shared", "added", "registry.invalid/team/app:1")) {
            node.addImage(name, false);
        }
        Path socket = node.folder().machineSocket();
        try (RunningNode running = node.start();
                RentedMachines machines = new RentedMachines(socket)) {
            ImageTools tools = new ImageTools(
                    new MachineTools(machines, folder.resolve("spent.json"), 1_000_000, List.of()),
                    socket,
                    List.of("shared"));

            assertEquals("{}", boot(tools, "public"));
            assertEquals("{}", boot(tools, "shared"));
            for (String name : List.of("added", "registry.invalid/team/app:1")) {
                String refusal = String.valueOf(assertThrows(ToolException.class, () -> boot(tools, name))
                        .getMessage());
                assertTrue(refusal.contains("--image"), refusal);
            }
        }
    }
}
