package io.omerta.cli.node;

import static io.omerta.cli.node.ClientTools.PYTHON_SOURCE;
import static io.omerta.cli.node.ClientTools.python;
import static io.omerta.cli.node.ClientTools.run;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.cli.Omerta;
import io.omerta.node.container.TestImage;
import io.omerta.node.machine.Guests;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The Python client and the official TypeScript MCP client, on real guests with free leases. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientsIT {
    private LocalNetwork network;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Guests.qemu();
        network = new LocalNetwork(folder);
        network.found("ann");
        network.configure("ann", "{kind: qemu, count: 2, price: 0}");
        Guests.copyImage(network.folder("ann").images()); // with it, the provider notices a KVM that boots nothing
        network.start("ann");
        network.join("bob", "ann");
        network.admit("ann", "bob");
        TestImage withoutShell = new TestImage(
                Map.of("User", "77", "WorkingDir", "/app", "Env", List.of("MODE=batch")),
                "gz",
                TestImage.tar("app/file=1"));
        ClientTools.addImage(network.folder("bob"), "app", "--oci", withoutShell.layout(folder.resolve("app")));
    }

    @AfterAll
    void stop() {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void pythonRentsRunsCopiesAndReleases() throws Exception {
        String report = run(
                PYTHON_SOURCE,
                "env",
                "PYTHONPATH=src",
                "OMERTA_TEST_NODE=" + network.folder("bob").root(),
                python("pytest"),
                "--tb=short",
                "tests/test_real_vm.py");
        assertFalse(report.contains("skipped"), report);
    }

    @Test
    void anAgentUsesHandlesFilesAndJobs(@TempDir Path out) throws Exception {
        List<Object> command = new ArrayList<>(List.of("node", "agent.mjs", out));
        command.addAll(LocalNetwork.java("-cp", System.getProperty("java.class.path"), Omerta.class.getName()));
        command.addAll(List.of(
                "mcp", "--data", network.folder("bob").root(), "--out", out, "--spend", "1", "--allow", "none"));
        command.addAll(List.of("--image", "app")); // an added image is private
        run(ClientTools.mcpClient(), command.toArray());
    }
}
