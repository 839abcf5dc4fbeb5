package io.omerta.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Frozen code behaves as in 0.4: protocol v1, the ledger of protocol v2 and the prototype's economies. The trace of an economy does not
 * cover its results, so its metrics are compared too.
 */
class PinnedTracesIT {
    private static Corpus corpus;

    @BeforeAll
    static void unpack(@TempDir Path folder) throws IOException {
        corpus = new Corpus(Corpus.RELEASE_0_4, folder);
    }

    @TestFactory
    Stream<DynamicTest> aVerdictTraceOrMetricChangesOnlyWithAListedReason() throws IOException {
        return Corpus.pinned().stream()
                .map(name -> DynamicTest.dynamicTest(
                        name, () -> assertEquals(List.of(), differences(name, corpus.overrides(name)), name)));
    }

    @ParameterizedTest
    @CsvSource({"version-1/double-lock.yaml, (trace)", "economics/double-spend-race.yaml, (metric)"})
    void anotherSeedIsNoticed(String name, String kind) {
        List<String> overrides = Stream.concat(corpus.overrides(name).stream(), Stream.of("seed=987"))
                .toList();

        assertTrue(differences(name, overrides).stream().anyMatch(line -> line.startsWith(kind)));
    }

    private static List<String> differences(String name, List<String> overrides) {
        return corpus.differences(name, Results.of(corpus.file(name), overrides));
    }
}
