package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScenarioToolsTest {
    /** What an agent is told of a run that has said this. */
    private static String told(String results, String notes, boolean tookTooLong) throws Exception {
        ScenarioTools.Output output = new ScenarioTools.Output(0, results, notes, tookTooLong);
        return new ScenarioTools((words, seconds, say) -> output, Path.of("out"))
                .tools().stream()
                        .filter(tool -> tool.name().equals("scenario_run"))
                        .findFirst()
                        .orElseThrow()
                        .action()
                        .run(new ToolArguments(Map.of("file", "small.yaml")), line -> {});
    }

    @Test
    void warningsArePassedOnAndProgressIsNot() throws Exception {
        assertEquals(
                "Warning: a change is lost\nsmall: held\n",
                told("small: held\n", "1 of 2 replications\nWarning: a change is lost\n", false));
    }

    @Test
    void aRunThatWasEndedSaysWhy() throws Exception {
        assertEquals(
                "ended after 10 min; give it more minutes, or fewer nodes or replications\nsmall: interrupted\n",
                told("small: interrupted\n", "", true));
    }

    @Test
    void aLongSummaryKeepsItsVerdictAndItsFolder() throws Exception {
        String told = told("small: held\n" + "figure\n".repeat(10_000) + "report out/small\n", "", false);
        assertTrue(told.startsWith("small: held\n") && told.endsWith("report out/small\n") && told.length() < 41_000);
    }
}
