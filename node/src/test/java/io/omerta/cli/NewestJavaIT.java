package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packaged jar on the newest JDK that is installed beside the one of the tests. */
class NewestJavaIT {
    @TempDir
    private Path folder;

    private Path java;
    private Optional<ProcessHandle> detached = Optional.empty();

    @AfterEach
    void end() {
        detached.ifPresent(ProcessHandle::destroyForcibly);
    }

    private static int feature(File home) {
        try {
            Matcher version = Pattern.compile("JAVA_VERSION=\"(\\d+)")
                    .matcher(Files.readString(home.toPath().resolve("release")));
            return version.find() ? Integer.parseInt(version.group(1)) : 0;
        } catch (IOException noJdk) {
            return 0;
        }
    }

    /** Returns the standard output, and requires that the standard error is empty. */
    private String node(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                java.toString(), "-XX:TieredStopAtLevel=1", "-jar", Project.ROOT + "/node/target/omerta.jar", "node"));
        command.addAll(List.of(arguments));
        command.add("--data=" + folder.resolve("node"));
        int status = new ProcessBuilder(command)
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(folder.resolve("err").toFile())
                .start()
                .waitFor();
        Pattern.compile("started: process (\\d+)")
                .matcher(Files.readString(folder.resolve("out")))
                .results()
                .forEach(match -> detached = ProcessHandle.of(Long.parseLong(match.group(1))));
        // A slow computer gets a line of progress.
        assertEquals("", Files.readString(folder.resolve("err")).replaceFirst("waiting up to .*\n", ""));
        assertEquals(0, status);
        return Files.readString(folder.resolve("out"));
    }

    @Test
    @Timeout(300)
    void javaWarnsOfNothingInACommandOrInADetachedNode() throws Exception {
        File own = new File(System.getProperty("java.home"));
        File newest = Stream.concat(
                        Stream.of(own), Stream.of(own.getParentFile().listFiles()))
                .max(Comparator.comparingInt(NewestJavaIT::feature))
                .orElseThrow();
        java = newest.toPath().resolve("bin/java");
        node("create");
        Files.writeString(
                folder.resolve("node/omerta.yaml"), "listen: {address: 127.0.0.1, port: 0}\nadmin: {http: off}\n");
        node("start", "--detach");
        node("stop");
        node("history");

        String log = Files.readString(folder.resolve("node/node.log"));
        assertTrue(log.contains("started"), log);
        assertFalse(log.contains("WARNING:"), log);
    }
}
