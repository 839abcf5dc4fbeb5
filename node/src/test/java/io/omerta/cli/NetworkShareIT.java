package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.process.ThisProgram;
import io.omerta.node.machine.Languages;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Results on a file system without symbolic links and locks. A preloaded library makes those system calls fail. */
@EnabledOnOs(OS.LINUX)
class NetworkShareIT {
    private static final String LIBRARY = """
            #include <errno.h>
            #include <sys/syscall.h>
            long syscall(long, ...);
            enum { SET_LOCK = 6, SET_LOCK_AND_WAIT = 7 };
            int symlink(const char *to, const char *link) { errno = EPERM; return -1; }
            int fcntl(int file, int command, long argument) {
                if (command == SET_LOCK || command == SET_LOCK_AND_WAIT) { errno = ENOLCK; return -1; }
                return syscall(SYS_fcntl, file, command, argument);
            }
            int fcntl64(int file, int command, long argument) { return fcntl(file, command, argument); }
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void compileLibrary() throws Exception {
        Languages.requireGcc();
        Files.writeString(folder.resolve("share.c"), LIBRARY);
        succeed(new ProcessBuilder("gcc", "-std=c23", "-shared", "-fPIC", "-o", "share.so", "share.c"));
    }

    @Test
    void aRunEndsWithItsVerdictAndCommandsFindTheLatestRun() throws Exception {
        SmallScenario.write(folder, "small.yaml", SmallScenario.GOSSIP);

        assertTrue(omerta("run", "small.yaml", "--no-pictures").contains("small: held"));

        assertTrue(Files.isRegularFile(folder.resolve("out/latest"), LinkOption.NOFOLLOW_LINKS));
        Transcript transcript = Transcript.ofFiles();
        assertEquals(0, Omerta.run(transcript.terminal(), "replay", folder + "/out/latest"), transcript.err());
        assertEquals(
                0,
                Omerta.run(transcript.terminal(), "validate", folder + "/out/latest/scenario.resolved.yaml"),
                transcript.err());
    }

    @Test
    void aCampaignStarts() throws Exception {
        assertTrue(omerta("redteam", "unpaid-vm", "--attempts", "2").contains("2 attempts"));
    }

    private String omerta(String... arguments) throws Exception {
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().put("LD_PRELOAD", folder.resolve("share.so").toString());
        return succeed(builder);
    }

    private String succeed(ProcessBuilder builder) throws Exception {
        Process process =
                builder.directory(folder.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
