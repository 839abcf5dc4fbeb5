package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.cli.Omerta;
import io.omerta.node.machine.Guests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** A program pulls an image, installs a package, saves the VM, and runs a job from it on two providers, of which one is killed. */
@EnabledIfSystemProperty(named = "omerta.machines", matches = "all")
@Timeout(1_800)
class SandboxIT {
    private final String marker = UUID.randomUUID().toString();

    @TempDir
    Path folder;

    @Test
    void throughPython() throws Exception {
        prepareAndRun(List.of());
    }

    @Test
    void throughMcp() throws Exception {
        prepareAndRun(LocalNetwork.java("-cp", System.getProperty("java.class.path"), Omerta.class.getName(), "mcp"));
    }

    private void prepareAndRun(List<String> mcp) throws Exception {
        Guests.qemu();
        try (LocalNetwork network = new LocalNetwork(folder)) {
            network.found("consumer");
            ClientTools.addSmallImage(network.folder("consumer"));
            network.start("consumer");
            for (String name : List.of("victim", "survivor")) {
                network.create(name, "join", network.invite("consumer"));
                network.configure(name, "{kind: qemu, count: 1, price: 1}");
                Guests.copyImage(network.folder(name).images());
            }
            network.start("survivor");
            network.spawn("victim");
            network.admit("consumer", "victim", "survivor");

            List<Object> command = new ArrayList<>(List.of(
                    "env",
                    "PYTHONPATH=" + ClientTools.PYTHON_SOURCE.resolve("src"),
                    ClientTools.python("python"),
                    ClientTools.PYTHON_SOURCE.resolve("tests/sandbox_on_guests.py"),
                    network.folder("consumer").root(),
                    marker));
            command.addAll(mcp);
            FutureTask<String> script = new FutureTask<>(() -> ClientTools.run(folder, command.toArray()));
            new Thread(script).start();
            while (!script.isDone() && !Files.exists(folder.resolve("kill"))) {
                Thread.sleep(200);
            }
            network.kill("victim");
            String unused = script.get();

            assertEquals(List.of(folder.resolve("consumer/images/saved/prepared.changes")), filesWithMarker());
        }
    }

    /** Of all three nodes. */
    private List<Path> filesWithMarker() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).filter(this::hasMarker).toList();
        }
    }

    private boolean hasMarker(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(marker);
        } catch (NoSuchFileException deletedMeanwhile) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
