package io.omerta.node.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Starts a program so that it ends with this process, however that dies: a shell waits for its input to end, which it does
 * when the last one who could write there is gone, and then kills the program.
 */
final class Guard {
    private static final int BLOCK_BYTES = 512;
    private static final int OPEN_FILES = 256;

    /** Each processor has a queue on each disk, with several event descriptors, and KVM adds its own. */
    private static final int OPEN_FILES_PER_CPU = 16;

    /**
     * The shell lets go of the output, so that its end is the program's. It ignores the signals that a terminal or a supervisor
     * sends to all processes of a node, since the VM must outlast the notice of that stop.
     */
    private static final String SCRIPT =
            "ulimit -c 0; ulimit -n FILES; ulimit -f BLOCKS; trap '' HUP INT TERM; trap 'kill -9 $p 2>/dev/null' EXIT;"
                    + " nice -n 10 \"$@\" </dev/null & p=$!; exec >/dev/null 2>&1; while read -r x; do :; done";

    private static final long END_SECONDS = 5;

    private final Process shell;

    private Guard(Process shell) {
        this.shell = shell;
    }

    /**
     * Starts a program.
     *
     * @param folder in which it runs
     * @param fileBytes longest file that it may write
     * @param cpus of the VM
     */
    static Guard start(List<String> command, Path folder, long fileBytes, int cpus) throws IOException {
        String script = SCRIPT.replace("BLOCKS", "" + (fileBytes / BLOCK_BYTES))
                .replace("FILES", "" + (OPEN_FILES + OPEN_FILES_PER_CPU * cpus));
        List<String> guarded = new ArrayList<>(List.of("/bin/sh", "-c", script, "omerta-machine"));
        guarded.addAll(command);
        ProcessBuilder builder =
                new ProcessBuilder(guarded).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().keySet().retainAll(List.of("PATH"));
        return new Guard(builder.start());
    }

    /** @param ended is called, perhaps twice, when the program or its guard has ended */
    void watch(Console console, Runnable ended) {
        var unused = shell.onExit().thenRun(ended);
        Thread reader = new Thread(
                () -> {
                    console.read(shell.getInputStream());
                    ended.run();
                },
                "console");
        reader.setDaemon(true);
        reader.start();
    }

    /** Ends the program, and waits for the guard. */
    void end() throws IOException {
        shell.getOutputStream().close();
        try {
            if (!shell.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
                shell.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
