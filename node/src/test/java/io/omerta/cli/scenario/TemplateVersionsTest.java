package io.omerta.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.cli.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a newcomer copies or starts from has the present version. */
class TemplateVersionsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"node/src/main/resources/io/omerta/cli/scenario/model", "scenarios/docs", "sim-economics/docs"})
    void everyTemplateAndExampleHasSchemaVersion3(String folder) throws IOException {
        List<String> versions = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Project.ROOT.resolve(folder))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".yaml")).toList()) {
                Files.readAllLines(file).stream()
                        .filter(line -> line.startsWith("schema_version:"))
                        .forEach(line -> versions.add(file + ": " + line));
            }
        }

        assertFalse(versions.isEmpty());
        assertEquals(
                List.of(),
                versions.stream().filter(line -> !line.endsWith(": 3")).toList());
    }
}
