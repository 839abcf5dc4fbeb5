package io.omerta.cli.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.Guests;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class TaskOptionsIT {
    @TempDir
    Path folder;

    @TempDir
    Path node;

    private StringWriter said;

    @CommandLine.Command
    private static final class Holder {
        @CommandLine.Mixin
        TaskOptions options;
    }

    private TaskOptions parse(String... words) {
        said = new StringWriter();
        Holder holder = new Holder();
        new CommandLine(holder).setErr(new PrintWriter(said)).parseArgs(words);
        return holder.options;
    }

    @Test
    void privateFilesAreLeftOutUnlessTheyAreNamed() throws IOException {
        Guests.program("git", "git");
        assertTrue(Guests.succeeds("git", "init", "-q", folder));
        for (String name : List.of(".env", "work", "keys/a", "data/b")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), "content of " + name);
        }
        Files.createSymbolicLink(folder.resolve("alias"), Path.of("work"));
        Files.writeString(folder.resolve(".gitignore"), "keys/\ndata\nalias\n");
        String archive = Files.readString(parse("--in", ".", "--in", "data").pack(folder, node, List.of()));
        assertEquals(
                "inputs: 3 files, 1 KiB\nleft out as private: .env, .git, alias, keys; to send one, name it by itself\n",
                said.toString());
        assertTrue(archive.contains("content of data/b") && archive.contains("content of work"));
        assertFalse(archive.contains("content of .env") || archive.contains("content of keys"));
    }

    @Test
    void aBareVariableHasItsLocalValueAndACommentGetsAWarning() throws IOException {
        Path cases = Files.writeString(folder.resolve("cases"), "# sizes\n1\n");
        assertEquals(
                Map.of("PATH", System.getenv("PATH")),
                parse("--env", "PATH", "--args-from", cases.toString())
                        .plan(false)
                        .environment());
        assertTrue(said.toString().contains("\"# sizes\" becomes a task"), said::toString);
    }
}
