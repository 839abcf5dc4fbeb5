package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ScenarioToolsTest {
    private static final ToolArguments SMALL = new ToolArguments(Map.of("file", "small.yaml"));

    private static AgentTool.Action action(ScenarioTools tools, String name) {
        return Tools.action(tools.tools(), name);
    }

    private static ScenarioTools tools(ScenarioTools.Program program) {
        return new ScenarioTools(program, program, Path.of("out"));
    }

    /** What an agent is told of a run that has said this. */
    private static String told(String results, String notes, boolean tookTooLong) throws Exception {
        ScenarioTools.Output output = new ScenarioTools.Output(0, results, notes, tookTooLong);
        return action(tools((words, seconds, say) -> output), "scenario_run").run(SMALL, line -> {});
    }

    @Test
    void warningsArePassedOnAndProgressIsNot() throws Exception {
        assertEquals(
                "Warning: a change is lost\nsmall: held\n",
                told("small: held\n", "1 of 2 replications\nWarning: a change is lost\n", false));
    }

    @Test
    @Timeout(60)
    void oneRunTooManyWaitsForItsTurnAndQuickCallsDoNot() throws Exception {
        Semaphore begun = new Semaphore(0);
        Semaphore told = new Semaphore(0);
        Semaphore ends = new Semaphore(0);
        ScenarioTools tools = tools((words, seconds, say) -> {
            if (words.get(0).equals("run")) {
                begun.release();
                ends.acquire();
            }
            return new ScenarioTools.Output(0, "done", "", false);
        });
        Callable<String> run = () -> action(tools, "scenario_run").run(SMALL, line -> told.release());
        for (int call = 0; call <= ScenarioTools.AT_ONCE_MAX; call++) {
            new Thread(new FutureTask<>(run)).start();
        }
        begun.acquire(ScenarioTools.AT_ONCE_MAX);
        told.acquire();

        assertEquals("done", action(tools, "scenario_validate").run(SMALL, line -> {}));
        assertEquals(0, begun.availablePermits());
        ends.release(ScenarioTools.AT_ONCE_MAX + 1);
        begun.acquire();
    }

    @Test
    void aQuickCallThatTimesOutSaysSo() {
        ScenarioTools tools = tools((words, seconds, say) -> new ScenarioTools.Output(143, "", "", true));
        Exception late = assertThrows(
                ToolException.class, () -> action(tools, "scenario_validate").run(SMALL, line -> {}));
        assertTrue(late.getMessage().startsWith("timed out after 60 s"));
    }

    @Test
    void aRunThatWasEndedSaysWhy() throws Exception {
        assertEquals(
                "ended after 10 min; give it more minutes, or fewer nodes or replications\nsmall: interrupted\n",
                told("small: interrupted\n", "", true));
    }

    @Test
    void aLongSummaryKeepsItsVerdictAndItsFolder() throws Exception {
        String told = new LongAnswers()
                .fit(told("small: held\n" + "figure\n".repeat(10_000) + "report out/small\n", "", false));
        assertTrue(told.startsWith("small: held\n") && told.endsWith("report out/small\n") && told.length() < 15_000);
    }
}
