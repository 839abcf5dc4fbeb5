package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
        TaskScript script = new TaskScript(
                new JobOrder("abc", 9, ": " + "x".repeat(50_000) + "; echo", "{i}", 1, 1, 1, true, TestOrders.VM, 0));
        assertEquals("omerta 0 2 0\n0\n", shell.run(script.result(new Attempt(0, 1))), "without a queue");
        assertEquals(
                "omerta 0 2 0\n4\n3\n",
                shell.run(script.queue(List.of(new Attempt(1, 1), new Attempt(2, 1), new Attempt(3, 1)))
                        + "until [ -s /tmp/.omerta-abc/queue ]; do sleep 0.1; done\n" + script.result(new Attempt(4, 1))
                        + "cat /tmp/.omerta-abc/" + new Attempt(3, 1).name() + "/out\n"),
                "a queue that is too long for an argument, and a task that it does not have");
        assertTasksWriteAsAnyCommand(shell);
        assertEquals(
                "omerta 0 8 0\n129\n130\n",
                shell.run(of("s", "exec 2>&-; for s in HUP INT; do sh -c \"kill -$s \\$\\$\" || echo $?; done")
                        .result(new Attempt(0, 1))),
                "signals reach what a task runs");
    }

    /** The script that fetches a job's inputs into /tmp/.omerta-up/work/in. */
    public static String download(String url) {
        return new FolderScript(new JobOrder("up", 1, "true", "", 1, 1, 1, true, TestOrders.VM, 0)).download("in", url);
    }

    static TaskScript of(String id, String command) {
        return new TaskScript(new JobOrder(id, 1, command, "", 1, 1, 1, true, TestOrders.VM, 0));
    }

    static void assertTasksWriteAsAnyCommand(Shell shell) throws IOException, InterruptedException {
        Attempt first = new Attempt(0, 1);
        assertEquals(
                "omerta 3 6 6\na\nb\nc\nd\ne\nf\n",
                shell.run(of(
                                "d1",
                                "echo a; echo b >/dev/stdout; echo c; echo d >&2; echo e >/dev/stderr; echo f >&2; exit 3")
                        .result(first)));
        assertEquals(
                "omerta 0 300000 0\n" + "y\n".repeat(150_000),
                shell.run(of("d2", "sleep 200 & echo $! >/tmp/.omerta-d2/left; (yes 2>&- || true) | head -c 300000")
                                .result(first)
                        + "kill $(cat /tmp/.omerta-d2/left)\n"),
                "all of it, though something in the background keeps the output open");
        assertEquals(
                "omerta 0 5 0\n0027\n",
                shell.run("umask 027\n" + of("d3", "umask").result(first)));
        assertEquals(
                "omerta 0 2 0\na\n",
                shell.run(of("d4", "trap '' TERM; echo a; kill 0").result(first)));
    }
}
