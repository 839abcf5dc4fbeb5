package io.omerta.scenarios.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlierProtocolTest {
    /** 0 stands for a scenario that still runs. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            1 | workload: {type: sessions}        | seed=1             | 1
            1 | workload: {type: club}            | seed=1             | 2
            2 | economy: {type: nodes}            | seed=1             | 2
            3 | workload: {type: sessions}        | seed=1             | 0
            3 | workload: {type: sessions}        | workload.version=2 | 2
            2 | workload: {type: club}            | schema_version=3   | 0
            1 | workload: {type: gossip}          | seed=1             | 0
            3 | workload: {type: gossip}          | schema_version=2   | 0
            3 | workload: {type: own, version: 2} | workload.version=1 | 0
            """)
    void onlyOmertasNodesHaveRunOne(int version, String subject, String change, int ran, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("a.yaml"), "schema_version: " + version + "\n" + subject);

        assertEquals(
                ran,
                EarlierProtocol.of(file, List.of("run", "a.yaml", "--set", change))
                        .map(EarlierProtocol::version)
                        .orElse(0));
    }
}
