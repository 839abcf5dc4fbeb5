package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.machine.Guests;
import io.omerta.node.rent.RentedMachines;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ann lends a real VM to a friend who is not admitted and has no money, pauses, resumes, and is killed. */
class FreeMachineIT {
    @TempDir
    Path folder;

    private LocalNetwork.Result bob(String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.addAll(2, List.of("--data", folder.resolve("bob").toString()));
        Transcript transcript = Transcript.ofFiles();
        int status = Omerta.run(transcript.terminal(), line.toArray(String[]::new));
        return new LocalNetwork.Result(status, transcript.out(), transcript.err());
    }

    private static boolean hasProcess(String id) {
        return ProcessHandle.allProcesses()
                .anyMatch(process -> process.info().commandLine().orElse("").contains("omerta-" + id));
    }

    @Test
    void aFriendUsesAFreeMachineOfWhichNothingStays() throws Exception {
        Guests.qemu();

        try (LocalNetwork network = new LocalNetwork(folder)) {
            network.found("ann");
            network.configure("ann", "{kind: qemu, count: 2, hours: 2, free_for: [bob]}");
            network.spawn("ann");
            network.join("bob", "ann");
            Guests.copyImage(network.folder("bob").images());
            bob("machine", "request", "--price-max", "0").refused("costs 1 credits an hour");

            network.run("ann", "name", network.key("bob") + "=bob").succeeded();
            String id = bob("machine", "request", "--memory", "192MiB", "--allow", "none")
                    .succeeded()
                    .strip();
            network.run("ann", "pause").succeeded();
            assertTrue(network.run("ann", "machines").succeeded().contains("paused"));
            bob("machine", "request").refused("no reachable peer offers");
            bob("machine", "extend", id, "--time", "1d").refused("does not extend");
            network.run("ann", "resume").succeeded();
            assertTrue(bob("machine", "extend", id, "--time", "1d").succeeded().contains("at 0 credits an hour"));

            network.stop("bob");
            network.start("bob");
            try (RentedMachines machines =
                    new RentedMachines(network.folder("bob").machineSocket())) {
                network.await("bob's node acts", () -> bob("machine", "list").status() == 0);
                assertEquals(
                        "42\n",
                        machines.run(id, "echo $((6 * 7))", new byte[0], 100).out());
            }
            assertEquals(0, network.ask("bob", "wallet").required("payments").size());

            assertTrue(hasProcess(id));
            network.kill("ann");
            network.await("the VM has ended", () -> !hasProcess(id));
            network.start("ann");
            network.await("bob knows", () -> bob("machine", "list").out().contains("the lease is over"));
            try (var left = Files.list(folder.resolve("ann/machines"))) {
                assertEquals(List.of(), left.filter(Files::isDirectory).toList());
            }
        }
    }
}
