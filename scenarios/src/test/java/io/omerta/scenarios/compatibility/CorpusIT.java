package io.omerta.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.run.ScenarioFile;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The unedited scenarios of an earlier release keep their verdicts, and the statements that name their tests in junit.xml. */
class CorpusIT {
    private static final String RELEASE = "656e286f";
    private static final String WHOLE_RUN = "(run)";
    private static final String ABSENT = "ABSENT";

    /** Takes longer than all others together. */
    private static final String ON_REQUEST = "swarm/thousand-tasks.yaml";

    @TempDir
    static Path folder;

    /** @param text the statement of a stored verdict, or the reason of a change */
    private record Row(String outcome, String text) {}

    @TestFactory
    Stream<DynamicTest> aVerdictChangesOnlyWithAListedReason() throws Exception {
        List<String> scenarios = unpack();
        var stored = table(folder.resolve("verdicts.tsv"));
        var changes =
                table(Path.of(getClass().getResource(RELEASE + "-changes.tsv").toURI()));
        assertFalse(stored.isEmpty());
        return scenarios.stream()
                .map(name -> DynamicTest.dynamicTest(name, () -> {
                    assertDoesNotThrow(() -> ScenarioLoader.load(folder.resolve(name), List.of()));
                    assumeTrue(
                            !name.equals(ON_REQUEST) || "all".equals(System.getProperty("omerta.corpus")),
                            "needs -Domerta.corpus=all");
                    if (stored.containsKey(name)) {
                        assertEquals(
                                "", differences(name, stored.get(name), changes.getOrDefault(name, Map.of())), name);
                    }
                }));
    }

    private static String differences(String name, Map<String, Row> stored, Map<String, Row> changes) {
        RunResult result = ScenarioFile.run(folder.resolve(name), "replications=1");
        Map<String, Row> today =
                new TreeMap<>(Map.of(WHOLE_RUN, new Row(result.outcome().name(), "")));
        result.verdicts()
                .forEach(verdict ->
                        today.put(verdict.id(), new Row(verdict.outcome().name(), verdict.statement())));
        StringBuilder differences = new StringBuilder();
        stored.forEach((id, before) -> {
            Row expected = new Row(changes.getOrDefault(id, before).outcome(), before.text());
            Row actual = today.getOrDefault(id, new Row(ABSENT, before.text()));
            // The statement of an attack's precondition depends on its outcome.
            if (changes.containsKey(id) ? !actual.outcome().equals(expected.outcome()) : !actual.equals(expected)) {
                differences.append("\n%s: %s, not %s".formatted(id, actual, expected));
            }
        });
        return differences.toString();
    }

    /** By scenario and verdict id. */
    private static Map<String, Map<String, Row>> table(Path file) throws IOException {
        Map<String, Map<String, Row>> rows = new TreeMap<>();
        for (String line : Files.readAllLines(file)) {
            if (!line.startsWith("#")) {
                String[] fields = line.split("\t", -1);
                assertEquals(4, fields.length, line);
                rows.computeIfAbsent(fields[0], any -> new TreeMap<>()).put(fields[1], new Row(fields[2], fields[3]));
            }
        }
        return rows;
    }

    private List<String> unpack() throws IOException {
        List<String> scenarios = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(getClass().getResourceAsStream(RELEASE + ".zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
                if (entry.getName().endsWith(".yaml")) {
                    scenarios.add(entry.getName());
                }
            }
        }
        return scenarios;
    }
}
