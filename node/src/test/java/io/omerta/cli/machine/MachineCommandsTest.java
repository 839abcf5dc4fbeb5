package io.omerta.cli.machine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.cli.process.ThisProgram;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.rent.Credits;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.socket.PortPipe;
import io.omerta.node.wallet.Amount;
import java.io.File;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands of a consumer, all with one real machine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MachineCommandsTest {
    private Devnet devnet;
    private NodeFolder consumer;
    private String provider;
    private String id;

    @BeforeAll
    void rent(@TempDir Path folder) throws Exception {
        devnet = RentingDevnet.start(folder);
        consumer = devnet.folders().get(1);
        provider = ShortPeerId.of(devnet.members().get(0).id()).hex();
        output(consumer, "node", "name", provider + "=anna");
        id = output(consumer, "machine", "request", "--memory", "192MiB", "--from", "anna")
                .strip();
    }

    @AfterAll
    void stop() {
        if (devnet != null) {
            devnet.close();
        }
    }

    private static String output(NodeFolder node, String... words) {
        return said(0, node, words).out();
    }

    private static Transcript said(int exitCode, NodeFolder node, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(2, List.of("--data", node.root().toString()));
        Transcript transcript = Transcript.ofFiles();
        assertEquals(exitCode, Omerta.run(transcript.terminal(), all.toArray(String[]::new)), transcript::err);
        return transcript;
    }

    @Test
    void aLinkThatIsNamedBringsWhatItLeadsToInBothDirections(@TempDir Path here) throws IOException {
        Path real = Files.createDirectory(here.resolve("real"));
        Path data = Files.writeString(here.resolve("data"), "data");
        Files.createSymbolicLink(real.resolve("inner"), Path.of("../file"));
        Files.createSymbolicLink(here.resolve("folder"), real);
        Files.createSymbolicLink(here.resolve("file"), data);
        Files.writeString(real.resolve(".env"), "KEY=1");
        output(consumer, "machine", "copy", here + "/folder", here + "/file", id + ":~/linked");

        output(consumer, "machine", "copy", id + ":/root/linked/.", here + "/all");
        output(consumer, "machine", "copy", id + ":linked/folder/inner", here + "/one");

        assertEquals("data", Files.readString(here.resolve("all/file")));
        assertFalse(Files.exists(here.resolve("all/folder/.env")));
        assertFalse(Files.isSymbolicLink(here.resolve("all/file")) || Files.isSymbolicLink(here.resolve("all/folder")));
        assertEquals(Path.of("../file"), Files.readSymbolicLink(here.resolve("all/folder/inner")));
        assertEquals("data", Files.readString(here.resolve("one/inner")));
    }

    @Test
    void aProgramFindsTheHomeFolderByItsTilde() throws IOException {
        try (RentedMachines machines = new RentedMachines(consumer.machineSocket())) {
            machines.write(id, "~/notes/one", new byte[] {1});
            assertArrayEquals(new byte[] {1}, machines.read(id, "/root/notes/one", 1));
            machines.write(id, "/root/notes/two", new byte[] {2});
            assertArrayEquals(new byte[] {2}, machines.read(id, "~/notes/two", 1));
        }
    }

    @Test
    void whatIsNoFileOfTheAllowedLengthIsRefused() throws IOException {
        try (RentedMachines machines = new RentedMachines(consumer.machineSocket())) {
            assertEquals(
                    0, machines.run(id, "mkfifo /tmp/pipe", new byte[0], 100).exitCode());
            assertThrows(RentException.class, () -> machines.write(id, "/tmp/pipe", new byte[1]));
            for (String path : List.of("/dev/zero", "/etc", "/missing", "/tmp/pipe", "a\0b")) {
                assertThrows(RentException.class, () -> machines.read(id, path, 100_000), path);
            }
        }
    }

    @Test
    void aCopyThatIsEndedFromOutsideStopsAndLeavesNothing(@TempDir Path here) throws Exception {
        try (RentedMachines machines = new RentedMachines(consumer.machineSocket())) {
            assertEquals(
                    0,
                    machines.run(id, "truncate -s 4G /tmp/large", new byte[0], 0)
                            .exitCode());
        }
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.addAll(List.of("machine", "copy", id + ":/tmp/large", here.toString(), "--data", "" + consumer.root()));
        Process copy = new ProcessBuilder(words).start();
        try {
            while (below(here).stream().noneMatch(file -> file.endsWith("large"))) {
                assertFalse(copy.waitFor(50, TimeUnit.MILLISECONDS));
            }
            List<ProcessHandle> helpers = copy.children().toList();

            copy.toHandle().destroy();

            assertEquals(143, copy.waitFor());
            assertEquals(
                    List.of(false, false),
                    helpers.stream().map(ProcessHandle::isAlive).toList());
            assertEquals(List.of(here), below(here));
        } finally {
            copy.destroyForcibly();
        }
    }

    private ProcessBuilder executing(String command) {
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.addAll(List.of("machine", "exec", "--data", "" + consumer.root(), id, "--", command));
        return new ProcessBuilder(words);
    }

    @Test
    void aLongCommandRunsLikeAShortOne() throws Exception {
        String line = "cat; wc -c <<'END'\n" + "ä'$".repeat(10_000) + "\nEND\nls -a /tmp | grep -c omerta-line; exit 5";

        Process exec = executing(line.replace("ä", "ab")).start();
        exec.getOutputStream().close();
        assertEquals("40001\n0\n", new String(exec.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(5, exec.waitFor());
        try (RentedMachines machines = new RentedMachines(consumer.machineSocket())) {
            assertEquals(
                    new RentedMachines.Result(5, "x40001\n0\n", "", false),
                    machines.run(id, line, new byte[] {'x'}, 100));
        }
    }

    @Test
    void aCommandThatASignalEndsHasTheExitCodeOfThat() throws Exception {
        String killed = "sh -c 'kill -9 $$'";

        assertEquals(137, executing(killed).start().waitFor());
        try (RentedMachines machines = new RentedMachines(consumer.machineSocket())) {
            assertEquals(137, machines.run(id, killed, new byte[0], 100).exitCode());
        }
    }

    @Test
    void outputThatAFullDiskDoesNotTakeIsNoSuccess() throws Exception {
        Process exec = executing("seq 3").redirectOutput(new File("/dev/full")).start();

        String said = new String(exec.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(3, exec.waitFor(), said);
        assertTrue(said.contains("the output is truncated"), said);
    }

    @Test
    void aLateReaderOfOutputAndErrorsTogetherGetsAll() throws Exception {
        Process exec =
                executing("head -c 1000000 /dev/zero").redirectErrorStream(true).start();
        assertEquals(0, exec.getInputStream().read());

        assertFalse(exec.waitFor(2, TimeUnit.SECONDS));

        assertEquals(999_999, exec.getInputStream().readAllBytes().length);
        assertEquals(0, exec.waitFor());
    }

    @Test
    void aCommandWithoutEndEndsWhenNobodyReadsOn() throws Exception {
        Process exec = executing("yes").start();
        try {
            assertEquals('y', exec.getInputStream().read());

            exec.getInputStream().close();

            assertTrue(exec.waitFor(2, TimeUnit.MINUTES));
            assertEquals(141, exec.exitValue());
        } finally {
            exec.destroy();
        }
    }

    private static List<Path> below(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.toList();
        }
    }

    @Test
    void twoFilesOfOneNameDoNotReplaceEachOther(@TempDir Path here) throws IOException {
        Path one = Files.writeString(Files.createDirectory(here.resolve("one")).resolve("x"), "1");
        Path two = Files.writeString(Files.createDirectory(here.resolve("two")).resolve("x"), "2");

        assertTrue(said(3, consumer, "machine", "copy", "" + one, "" + two, id + ":")
                .err()
                .contains("have one name"));
        assertTrue(said(3, consumer, "machine", "copy", id + ":a/x", id + ":b/x", "" + here)
                .err()
                .contains("have one name"));
    }

    @Test
    void aCopyThatFailsSaysSoOnEitherSide(@TempDir Path here) throws IOException {
        Path file = Files.write(here.resolve("file"), new byte[1_000_000]);

        assertTrue(said(3, consumer, "machine", "copy", "" + file, id + ":/proc/none")
                .err()
                .contains("not all was copied"));
        assertTrue(said(3, consumer, "machine", "copy", id + ":/none", "" + here)
                .err()
                .contains("not all was copied"));
    }

    @Test
    void whatIsCopiedToAMachineBelongsToItsUser(@TempDir Path here) throws IOException {
        Path file = Files.createFile(here.resolve("owned"));
        if (Files.getAttribute(file, "unix:uid").equals(0)) {
            Files.setAttribute(file, "unix:uid", 1_000);
        }

        output(consumer, "machine", "copy", "" + file, id + ":");

        try (RentedMachines machines = new RentedMachines(consumer.machineSocket())) {
            assertEquals(
                    "0\n",
                    machines.run(id, "stat -c %u owned", new byte[0], 100).out());
        }
    }

    @Test
    void aJobIsNotPutIntoAnotherNetwork() {
        String said = said(3, consumer, "swarm", "run", "--count", "1", "--network", "db", "--", "true")
                .err();

        assertTrue(said.contains("a network of their own"), said);
    }

    @Test
    void aWrongIdDoesNotKeepTheOthersFromBeingReleased() {
        String said = said(3, consumer, "machine", "release", "yy", "zz").err();

        assertTrue(said.contains("\"yy\"") && said.contains("\"zz\""), said);
    }

    @Test
    void aProviderIsShownAsOtherCommandsShowAndTakeIt() {
        assertTrue(output(consumer, "machine", "offers").contains(provider + " anna"));
        assertTrue(output(consumer, "machine", "list").contains(provider + " anna"));
    }

    @Test
    void theWalletAccountsForAllThatTheConsumerBeganWith() throws IOException {
        JsonNode wallet = new JsonMapper().readTree(output(consumer, "node", "wallet", "--json"));

        assertEquals("0.001", wallet.path("fees_paid_credits").asText());
        assertEquals(
                1_000 * Credits.MICROS,
                Stream.of("free", "locked", "spent", "fees_paid")
                        .mapToLong(part ->
                                Amount.micros(wallet.path(part + "_credits").asText()))
                        .sum(),
                wallet::toString);
    }

    @Test
    void filesOfSeveralFoldersAreEachFetchedFromTheirOwn(@TempDir Path here) throws IOException {
        for (String folder : List.of("one", "two")) {
            Files.createDirectory(here.resolve(folder));
            Files.writeString(here.resolve(folder).resolve("a"), "a of " + folder);
            Files.writeString(here.resolve(folder).resolve("b"), "b of " + folder);
        }
        output(consumer, "machine", "copy", here + "/one", here + "/two", id + ":/root");

        output(consumer, "machine", "copy", id + ":one/a", id + ":/root/two/b", here + "/back");

        assertEquals("a of one", Files.readString(here.resolve("back/a")));
        assertEquals("b of two", Files.readString(here.resolve("back/b")));
    }

    @Test
    void aPortAtWhichNothingListensIsAnError() throws Exception {
        List<String> words = new ArrayList<>(ThisProgram.words(PortPipe.class.getName()));
        words.addAll(List.of(consumer.machineSocket().toString(), id, "81"));
        Process pipe = new ProcessBuilder(words).redirectErrorStream(true).start();

        assertEquals(
                "error: nothing listens at port 81 of the VM " + id + ", or only at its localhost instead of 0.0.0.0\n",
                new String(pipe.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(1, pipe.waitFor());
    }

    @Test
    void aConnectionThatTheMachineEndsAfterTheInputIsASuccess() throws Exception {
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.addAll(List.of(
                "machine", "connect", id, "22", "--data", consumer.root().toString()));
        Process pipe = new ProcessBuilder(words).redirectErrorStream(true).start();

        assertEquals("SSH-2.0", new String(pipe.getInputStream().readNBytes(7), StandardCharsets.UTF_8));
        pipe.getOutputStream().close();
        assertEquals(0, pipe.waitFor());
    }

    @Test
    void aForwardedPortIsListedUntilItIsClosed() throws IOException {
        String address = output(consumer, "machine", "forward", id, "0:22").strip();
        int port = Integer.parseInt(address.substring(address.indexOf(':') + 1));
        assertTrue(output(consumer, "machine", "list").contains(address + " leads to port 22 of " + id));
        try (Socket open = new Socket(InetAddress.getLoopbackAddress(), port)) {
            assertEquals("SSH-2.0", new String(open.getInputStream().readNBytes(7), StandardCharsets.UTF_8));
        }

        output(consumer, "machine", "forward", id, "" + port, "--close");

        assertFalse(output(consumer, "machine", "list").contains(address));
        assertThrows(ConnectException.class, () -> new Socket(InetAddress.getLoopbackAddress(), port).close());
        assertTrue(said(3, consumer, "machine", "forward", id, "" + port, "--close")
                .err()
                .contains("does not lead to"));
    }

    @Test
    @Timeout(300)
    void aMachineThatRunsIsListedWithItsCostSoFar() throws InterruptedException {
        String paid = "(?s).*" + id + " +running [^\\n]* 2 +0\\.[0-9]+ .*";

        while (!output(consumer, "machine", "list").matches(paid)) {
            Thread.sleep(500); // until the first receipt
        }
    }

    @Test
    void aStopNamesTheMachinesOfBothSides() {
        assertTrue(StopNotice.lines(consumer).get(0).startsWith("leaves the rented VM " + id));
        assertTrue(StopNotice.lines(devnet.folders().get(0))
                .get(0)
                .matches("ends VM " + id + " of .*: running, 192 MiB, for .*"));
    }
}
