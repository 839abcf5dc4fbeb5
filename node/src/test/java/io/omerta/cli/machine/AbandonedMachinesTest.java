package io.omerta.cli.machine;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.omerta.cli.process.ThisProgram;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.rent.consumer.RentingSteps;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nobody pays for a machine whose command has gone. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AbandonedMachinesTest {
    private Devnet devnet;
    private NodeFolder consumer;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        devnet = RentingDevnet.start(folder);
        consumer = devnet.folders().get(1);
    }

    @AfterAll
    void stop() {
        if (devnet != null) {
            devnet.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"request, boots", "run -- echo begun && sleep 3000, begun"})
    void aCommandThatIsKilledLeavesNoMachine(String command, String lastWord) throws Exception {
        List<String> words = new ArrayList<>(ThisProgram.words());
        String[] parts = command.split(" ", 3);
        words.addAll(List.of("machine", parts[0], "--memory", "192MiB", "--data", "" + consumer.root()));
        words.addAll(List.of(parts).subList(1, parts.length));
        Process program = new ProcessBuilder(words).redirectErrorStream(true).start();
        List<String> said = new ArrayList<>();
        try (BufferedReader lines = program.inputReader(StandardCharsets.UTF_8)) {
            do {
                said.add(lines.readLine());
                assertNotNull(said.get(said.size() - 1), said::toString);
            } while (!said.get(said.size() - 1).endsWith(lastWord));
        } finally {
            program.destroyForcibly();
        }

        RentingDevnet.awaitEnd(
                consumer,
                said.stream()
                        .map(RentingSteps::locked)
                        .flatMap(Optional::stream)
                        .findFirst()
                        .orElseThrow());
    }
}
