package io.omerta.cli.node;

import static io.omerta.cli.node.ClientTools.PYTHON_SOURCE;
import static io.omerta.cli.node.ClientTools.python;
import static io.omerta.cli.node.ClientTools.run;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.Guests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Dask workers on paid VMs of two providers, of which one gets SIGKILL during a computation. */
@EnabledIfSystemProperty(named = "omerta.machines", matches = "all")
class DaskOnGuestsIT {
    @TempDir
    Path folder;

    @Test
    void theResultIsRightAndNoVmIsLeft() throws Exception {
        Guests.qemu();
        run(folder, python("python"), PYTHON_SOURCE.resolve("tests/guest_root.py"), folder.resolve("root"));
        try (LocalNetwork network = new LocalNetwork(folder)) {
            network.found("consumer");
            ClientTools.addImage(network.folder("consumer"), "dask", "--root", folder.resolve("root"));
            network.start("consumer");
            for (String name : List.of("victim", "survivor")) {
                network.create(name, "join", network.invite("consumer"));
                network.configure(name, "{kind: qemu, count: 2, price: 1}");
            }
            network.start("survivor");
            network.spawn("victim");
            network.admit("consumer", "victim", "survivor");
            FutureTask<String> script = new FutureTask<>(() -> run(
                    folder,
                    "env",
                    "PYTHONPATH=" + PYTHON_SOURCE.resolve("src"),
                    python("python"),
                    PYTHON_SOURCE.resolve("tests/dask_on_guests.py"),
                    network.folder("consumer").root(),
                    network.key("victim"),
                    network.key("survivor")));
            new Thread(script).start();
            Set<ProcessHandle> guests = new HashSet<>();
            boolean killed = false;
            while (!script.isDone()) {
                ProcessHandle.current()
                        .descendants()
                        .filter(each -> each.info().command().orElse("").contains("qemu-system"))
                        .forEach(guests::add);
                if (!killed && Files.exists(folder.resolve("kill"))) {
                    network.kill("victim");
                    killed = true;
                }
                Thread.sleep(1_000);
            }
            System.out.println(script.get());
            assertTrue(killed && guests.size() >= 3, guests::toString);
            network.await("no QEMU is left", () -> guests.stream()
                    .allMatch(guest -> guest.info().command().isEmpty()));
        }
    }
}
