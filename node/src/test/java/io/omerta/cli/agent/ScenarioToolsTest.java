package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScenarioToolsTest {
    @Test
    void aLongFileIsCutBetweenCharacters(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("long"), "x".repeat(39_999) + "±1");
        ScenarioTools tools = new ScenarioTools((words, seconds, say) -> new ScenarioTools.Output(0, "", ""), folder);
        AgentTool read = tools.tools().stream()
                .filter(tool -> tool.name().equals("result_read"))
                .findFirst()
                .orElseThrow();
        assertEquals(
                "x".repeat(39_999) + "\n... (go on with offset 39999 of 40002)",
                read.action().run(new ToolArguments(Map.of("run", ".", "file", "long")), line -> {}));
    }
}
