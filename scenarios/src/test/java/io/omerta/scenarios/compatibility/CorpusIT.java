package io.omerta.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.SuiteLoader;
import io.omerta.scenarios.model.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The unedited scenarios of earlier releases keep their verdicts, and the statements that name their tests in junit.xml. */
class CorpusIT {
    /** At its full size, it takes longer than all others of 0.3 together. */
    private static final String ON_REQUEST = "swarm/thousand-tasks.yaml";

    /** By the hashes of a scenario's files and its overrides, so that what two releases share runs once. */
    private static final Map<List<List<String>>, Results> RESULTS = new ConcurrentHashMap<>();

    @TempDir
    static Path folder;

    @TestFactory
    Stream<DynamicTest> aVerdictOfRelease03ChangesOnlyWithAListedReason() throws IOException {
        Corpus corpus = new Corpus(Corpus.RELEASE_0_3, folder);
        assertFalse(corpus.scenarios().isEmpty());
        return corpus.scenarios().stream()
                .map(name -> DynamicTest.dynamicTest(name, () -> {
                    Scenario scenario = ScenarioLoader.load(corpus.file(name), List.of());
                    assumeTrue(
                            !name.equals(ON_REQUEST) || "all".equals(System.getProperty("omerta.corpus")),
                            "needs -Domerta.corpus=all");
                    if (corpus.hasResults(name)) {
                        assertUnchanged(corpus, name, scenario);
                    }
                }));
    }

    /** {@link PinnedTracesIT} runs the others. The files without results are suites. */
    @TestFactory
    Stream<DynamicTest> aVerdictTraceOrMetricOfRelease04ChangesOnlyWithAListedReason() throws IOException {
        Corpus corpus = new Corpus(Corpus.RELEASE_0_4, folder);
        List<String> pinned = Corpus.pinned();
        return corpus.scenarios().stream()
                .filter(name -> !pinned.contains(name))
                .map(name -> DynamicTest.dynamicTest(name, () -> {
                    if (corpus.hasResults(name)) {
                        assertUnchanged(corpus, name, ScenarioLoader.load(corpus.file(name), List.of()));
                    } else {
                        assertFalse(SuiteLoader.load(corpus.file(name)).files().isEmpty());
                    }
                }));
    }

    private static void assertUnchanged(Corpus corpus, String name, Scenario scenario) {
        Results today = RESULTS.computeIfAbsent(
                List.of(
                        scenario.inputs().stream()
                                .map(Scenario.InputFile::sha256)
                                .toList(),
                        corpus.overrides(name)),
                any -> Results.of(corpus.file(name), corpus.overrides(name)));
        assertEquals(List.of(), corpus.differences(name, today), name);
    }
}
