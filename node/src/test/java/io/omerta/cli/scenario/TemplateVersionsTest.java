package io.omerta.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.cli.Project;
import io.omerta.scenarios.builtin.ScenarioGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a newcomer copies or starts from runs protocol v3. */
class TemplateVersionsTest {
    private static final Pattern SCENARIO = Pattern.compile("scenarios/[\\w/-]+\\.yaml");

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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node/launcher/class-archive.sh",
                "node/src/main/java/io/omerta/cli/hunt/RedteamCommand.java",
                "node/src/main/java/io/omerta/cli/hunt/TasksCommand.java"
            })
    void noSampleRunOrHelpExampleNamesAnEarlierProtocol(String file) throws IOException {
        String text = Files.readString(Project.ROOT.resolve(file));
        List<String> named =
                SCENARIO.matcher(text).results().map(MatchResult::group).toList();

        assertFalse(named.isEmpty());
        assertEquals(
                List.of(),
                named.stream()
                        .filter(name ->
                                ScenarioGroup.of(Project.ROOT.resolve(name)).isFrozen())
                        .toList());
    }
}
