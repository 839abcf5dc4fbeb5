package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.Callable;

/** Twenty tasks with inputs, outputs and checkpoints. Task {@code $HOLD} stops halfway, and can only end from its checkpoint. */
final class ChecksumWork {
    static final int TASKS = 20;

    private ChecksumWork() {}

    static Path write(Path folder) throws IOException {
        byte[] data = new byte[300_000];
        new Random(5).nextBytes(data);
        Files.write(Files.createDirectories(folder).resolve("the data"), data);
        Path work = Files.writeString(
                folder.resolve("work"),
                """
    #!/bin/sh -e
    mkdir -p state out
    if [ ! -f state/half ]; then
        echo "$OMERTA_TASK" | cat - "the data" | md5sum >half
        mv half state/half
        echo halfway
        while [ "$OMERTA_TASK" = "$HOLD" ] && [ -f work ]; do sleep 1; done
    fi
    cat state/half "the data" | md5sum >>out/sum
    """);
        assertTrue(work.toFile().setExecutable(true));
        return folder;
    }

    static void assertEqualToALocalRun(Path outputs, Path scratch) throws Exception {
        for (int task = 0; task < TASKS; task++) {
            Path own = write(scratch.resolve("local-" + task));
            assertEquals(
                    0,
                    new ProcessBuilder("env", "OMERTA_TASK=" + task, "sh", "-e", "work")
                            .directory(own.toFile())
                            .start()
                            .waitFor());
            assertEquals(
                    Files.readString(own.resolve("out/sum")), Files.readString(outputs.resolve(task + "/out/sum")));
        }
    }

    static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(50);
        }
    }
}
