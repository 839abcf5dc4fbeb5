package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.util.List;

/** Tries what machines are told with the shell of a real one, which is not this computer's. */
public final class TaskScriptTrial {
    /** Gives what a script writes. */
    public interface Shell {
        String run(String script) throws IOException, InterruptedException;
    }

    private TaskScriptTrial() {}

    public static void assertTasksRun(Shell shell) throws IOException, InterruptedException {
        TaskScript script = new TaskScript(new JobOrder(
                "abc", 9, ": " + "x".repeat(50_000) + "; echo", "{i}", 1, 1, 1, true, MissingNode.getInstance(), 0));
        assertEquals("omerta 0 2 0\n0\n", shell.run(script.result(new Attempt(0, 1))), "without a queue");
        assertEquals(
                "omerta 0 2 0\n4\n3\n",
                shell.run(script.queue(List.of(new Attempt(1, 1), new Attempt(2, 1), new Attempt(3, 1)))
                        + "until [ -s /tmp/omerta-abc/queue ]; do sleep 0.1; done\n" + script.result(new Attempt(4, 1))
                        + "cat /tmp/omerta-abc/" + new Attempt(3, 1).name() + "/out\n"),
                "a queue that is too long for an argument, and a task that it does not have");
    }
}
