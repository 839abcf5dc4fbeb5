package io.omerta.node.rent.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RentingSettingsTest {
    @TempDir
    private Path folder;

    private NodeConfig config(String machines) throws IOException {
        return NodeConfig.read(Files.writeString(folder.resolve("omerta.yaml"), "machines: {" + machines + "}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"process | '' | 2147483647", "process | ', count: 1' | 1", "qemu | '' | 1"})
    void processesAreBoundedOnlyByACountThatIsGiven(String kind, String more, int count) throws IOException {
        NodeConfig config = config("kind: " + kind + more);
        NodeConfig before = config("kind: " + kind + (more.isEmpty() ? ", count: 5" : ""));

        assertEquals(count, RentingSettings.offered(config).count());
        assertEquals(count, RentingSettings.offered(before.reloaded(config)).count());
    }
}
