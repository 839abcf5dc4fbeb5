package io.omerta.cli.cluster;

import io.omerta.node.file.FileTrouble;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What each task of a cluster runs: a script for a POSIX shell. */
final class TaskScript {
    /** Codes that another try would give again: those of this program, and of a shell that cannot start it. */
    static final List<Integer> FINAL_CODES = List.of(2, 3, 4, 126, 127);

    private TaskScript() {}

    /**
     * A task whose part is there already, because another had time for it, ends before it has started a Java.
     *
     * @param number commands that set "number" to that of the part
     */
    static String of(ClusterStudy study, String number) {
        String folder = Shell.quoted(study.folder().toAbsolutePath().toString());
        return "#!/bin/sh\n"
                + "# One part of a study.\n"
                + number + "\n"
                + "[ ! -e " + folder + "/" + ClusterStudy.file("$number", study.shards()) + " ] || exit 0\n"
                + "cd " + Shell.quoted(study.directory().toString()) + " || exit 3\n"
                + Shell.quoted(study.program()) + " " + Shell.quoted(study.arguments()) + " --shard \"$number/"
                + study.shards() + "\"\n"
                + "code=$?\n"
                + "times # the second line is the processor time that the part took: user, system\n"
                + "[ $code = 0 ] || echo $code >" + folder + "/$number" + Follower.EXIT_CODE + "\n"
                + "exit $code\n";
    }

    /** Whether a line of a task's log tells its processor time. */
    static boolean isOfTimes(String line) {
        return line.matches("[0-9]+m[0-9.]+s [0-9]+m[0-9.]+s");
    }

    /** Makes the folder for what tasks write. */
    static Path logs(ClusterStudy study) {
        Path logs = study.folder().resolve("logs").toAbsolutePath();
        try {
            return Files.createDirectories(logs);
        } catch (IOException e) {
            throw new InvalidInputException("cannot create " + logs + ": " + FileTrouble.reason(e), e);
        }
    }

    static Path write(ClusterStudy study, String name, String text) {
        Path file = study.folder().resolve(name).toAbsolutePath();
        try {
            return Files.write(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new InvalidInputException("cannot write " + file + ": " + FileTrouble.reason(e), e);
        }
    }
}
