package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.scenarios.load.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The generated pages match the program. {@code -Domerta.update=true} rewrites them. */
class ReferencePagesTest {
    @Test
    void theCommandReferenceIsCurrent() throws IOException {
        assertCurrent(
                "docs/command-reference.md",
                CommandReference.page(
                        Omerta.commandLine(Transcript.ofFiles().terminal()).getCommandSpec()));
    }

    @Test
    void theKeyReferenceIsCurrent() throws IOException {
        Map<String, String> pages = KeyReference.pages(new JsonMapper().readTree(Schema.jsonSchema(List.of())));
        for (Map.Entry<String, String> page : pages.entrySet()) {
            assertCurrent("docs/" + page.getKey(), page.getValue());
        }
        try (Stream<Path> files = Files.list(Project.ROOT.resolve("docs/keys"))) {
            assertIterableEquals(
                    List.of(),
                    files.filter(file -> !pages.containsKey("keys/" + file.getFileName()))
                            .toList(),
                    "no keys belong on these pages; delete them");
        }
    }

    private static void assertCurrent(String name, String expected) throws IOException {
        Path page = Project.ROOT.resolve(name);
        if (Boolean.getBoolean("omerta.update")) {
            Files.writeString(page, expected);
        }
        assertIterableEquals(
                expected.lines().toList(),
                Files.readAllLines(page),
                name + " is stale; run this test with -Domerta.update=true");
    }
}
