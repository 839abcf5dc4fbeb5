package io.omerta.scenarios.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScenarioGroupTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            workload: {type: gossip}                      | MODELS
            workload: {type: of-a-plugin, version: 3}     | MODELS
            workload: {type: protocol}                    | PROTOCOL_FILES
            schema_version: 1, workload: {type: sessions} | OMERTA
            workload: club                                | OMERTA
            x-a: &a {type: sessions}, workload: {<<: *a}  | OMERTA
            workload: {type: plan}, attack: {}            | ATTACKS
            schema_version: 2, economy: {type: nodes}     | ECONOMIES
            economy: {type: nodes}, attack: {}            | ECONOMY_ATTACKS
            economy: {type: of-a-plugin}                  | ECONOMIES
            economy: {type: society}                      | REFERENCE_STUDIES
            """)
    void theKeysOfAScenarioDecideItsGroup(String keys, ScenarioGroup group) throws IOException {
        assertEquals(group, ScenarioGroup.of(write("one.yaml", keys)));
    }

    @Test
    void aSuiteIsAReferenceStudyOnlyIfAllItsScenariosAre() throws IOException {
        write("old.yaml", "economy: {type: society}");
        write("new.yaml", "schema_version: 3, economy: {type: nodes}");

        assertEquals(ScenarioGroup.REFERENCE_STUDIES, ScenarioGroup.of(write("a.yaml", "suite: [old.yaml]")));
        assertEquals(ScenarioGroup.ECONOMIES, ScenarioGroup.of(write("b.yaml", "suite: [old.yaml, new.yaml]")));
    }

    private Path write(String name, String keys) throws IOException {
        return Files.writeString(folder.resolve(name), "{" + keys + "}\n");
    }
}
