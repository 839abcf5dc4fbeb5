package io.omerta.node.rent.shell;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.rent.RentedMachines;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class ForegroundTest {
    @TempDir
    private Path folder;

    /** Reads as an SSH server does whose connection ends with the line. */
    private static void pass(InputStream from, OutputStream to, Foreground foreground) {
        new Thread(() -> {
                    try (from) {
                        while (foreground.await(10).isEmpty()) {
                            to.write(from.readNBytes(from.available()));
                        }
                    } catch (IOException | InterruptedException e) {
                        throw new AssertionError(e);
                    }
                })
                .start();
    }

    private RentedMachines.Result run(String shell, String line) throws Exception {
        OutputEnds out = new OutputEnds(1_000);
        OutputEnds err = new OutputEnds(1_000);
        Foreground foreground = new Foreground(out, err);
        Process process = new ProcessBuilder(shell, "-c", foreground.around(line))
                .directory(folder.toFile())
                .start();
        try (OutputStream input = process.getOutputStream()) {
            input.write('i');
        } catch (IOException unread) {
            // The line was over before.
        }
        pass(process.getInputStream(), foreground.out(), foreground);
        pass(process.getErrorStream(), foreground.err(), foreground);
        return new RentedMachines.Result(foreground.await(30_000).orElseThrow(), out.text(), err.text(), false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh", "bash"})
    void aLineGivesWhatItWouldAlone(String shell) throws Exception {
        assertEquals(
                new RentedMachines.Result(7, "i'\1o", "e", false),
                run(shell, "cat; printf \"'\\001o\" >/dev/stdout; printf e >&2; exit 7 # remark"));
        assertEquals(2, run(shell, "if (").exitCode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh", "bash"})
    void whatItLeavesInTheBackgroundIsNotWaitedForAndMayGoOnWriting(String shell) throws Exception {
        String server = "for i in $(seq 300); do [ -e go ] || sleep 0.1; done; "
                + "seq 100000 && seq 100000 >&2 && touch survived";

        assertEquals(
                new RentedMachines.Result(0, "begun\n", "", false), run(shell, "{ " + server + "; } & echo begun"));

        assertTrue(Files.notExists(folder.resolve("survived")));
        Files.createFile(folder.resolve("go"));
        while (Files.notExists(folder.resolve("survived"))) {
            Thread.sleep(20);
        }
    }

    @Test
    void theMarkIsFoundHoweverTheOutputIsDividedAndWhateverResemblesIt() throws Exception {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            ByteArrayOutputStream kept = new ByteArrayOutputStream();
            Foreground foreground = new Foreground(kept, OutputStream.nullOutputStream());
            Matcher name = Pattern.compile("[0-9a-f-]{36}").matcher(foreground.around(""));
            assertTrue(name.find());
            String mark = "\1" + name.group();
            StringBuilder output = new StringBuilder();
            for (int piece = random.nextInt(6); piece > 0; piece--) {
                output.append(mark, 0, random.nextInt(mark.length())).append(random.nextBoolean() ? "x" : "");
            }
            byte[] all = (output + mark + "137later").getBytes(StandardCharsets.US_ASCII);

            for (int at = 0, length; at < all.length; at += length) {
                length = 1 + random.nextInt(Math.min(50, all.length - at));
                foreground.out().write(all, at, length);
            }
            assertEquals(OptionalInt.empty(), foreground.await(0));
            foreground.err().write((mark + "137").getBytes(StandardCharsets.US_ASCII));

            assertEquals(OptionalInt.of(137), foreground.await(0));
            assertArrayEquals(output.toString().getBytes(StandardCharsets.US_ASCII), kept.toByteArray());
        }
    }
}
