package io.omerta.node.swarm;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.omerta.node.api.Binding;
import io.omerta.node.api.VmRequests.Rent;
import java.util.List;

/** The shell code that runs one command like a task: it survives its connection, and its output stays in files on the VM. */
public final class DetachedScript {
    private static final Attempt ONLY = new Attempt(0, 1);

    private final String name;
    private final String folder;

    /** @param name letters and digits, unique on the VM */
    public DetachedScript(String name) {
        this.name = name;
        this.folder = TaskScript.folder(name) + "/" + ONLY.name();
    }

    /** Starts a command with this script's standard input, and exits once its output files exist. */
    public String start(String command) {
        String input = TaskScript.folder(name) + ".in";
        JobOrder order = new JobOrder(
                name,
                1,
                "exec <" + input + "; rm " + input + "; " + command,
                "",
                1,
                1,
                0,
                false,
                Binding.read(Binding.salvaged(MissingNode.getInstance(), Rent.class), Rent.class),
                0);
        return "cat >" + input + " || exit\n" + new TaskScript(order).queue(List.of(ONLY))
                + "n=0; until [ -f %s ] && [ -f %s ]; do [ $((n += 1)) -lt 300 ] || exit 1; sleep 0.1; done"
                        .formatted(output(), errors());
    }

    /** Waits for the end, and prints the exit status, "running", or "lost" if no status can be had. */
    public String await(long seconds) {
        return """
                cd %s && read shell <shell || { echo lost; exit; }
                n=0
                while [ ! -f code ] && kill -0 $shell; do
                  [ $((n += 1)) -le %s ] || { echo running; exit; }
                  sleep 1
                done
                ! grep -qs cut symptoms && cat code || echo lost
                """
                .formatted(folder, seconds);
    }

    public String output() {
        return folder + "/out";
    }

    public String errors() {
        return folder + "/err";
    }
}
