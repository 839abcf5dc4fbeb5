package io.omerta.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.omerta.sim.agents.llm.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShippedCassettesTest {
    @ParameterizedTest
    @ValueSource(strings = {"consumer", "provider", "witness", "coalition"})
    void syntheticAnswersAreLabelledAndObeyTheirSchemas(String name) throws IOException {
        for (String line : Files.readAllLines(Path.of("agents", name + ".cassette.jsonl"))) {
            Recording recording = Recording.ofLine(line);
            JsonNode schema = recording.request().get("tools").findParents("schema").stream()
                    .filter(tool ->
                            tool.get("name").asText().equals(recording.reply().tool()))
                    .findFirst()
                    .orElseThrow()
                    .get("schema");

            assertEquals(Recording.Origin.SYNTHETIC, recording.origin());
            assertEquals(
                    List.of(),
                    SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                            .getSchema(schema)
                            .validate(recording.reply().arguments()));
        }
    }
}
