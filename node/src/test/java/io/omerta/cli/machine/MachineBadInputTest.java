package io.omerta.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.cli.process.ThisProgram;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.ops.NodeRefusedException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What goes wrong when renting, as a user meets it: seven whole nodes, of which one rents out one real machine from a small disk. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MachineBadInputTest {
    private static final String OFFER = "kind: qemu, count: 1, memory: 512 MiB, disk: 64 MiB, price: 2";
    private static final long FEE_MICROS = 1_000;
    private static final long PATIENCE_NANOS = 120_000_000_000L;

    /**
     * A boot sector that writes itself to the next sector of its disk, reads that back, says the text in it on the console, and resets
     * the computer.
     */
    private static final String BOOT_SECTOR = "31c08ed88ec0" + "b80103b90200ba8000bb007ccd13" + "b80102bb007ecd13"
            + "be007fb91000baf803fcf36e" + "b0fee664ebfe";

    private Path folder;
    private Path provider;
    private Path consumer;
    private Devnet devnet;
    private String config;

    private Transcript transcript = Transcript.ofFiles();

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        Guests.qemu();
        Guests.program("qemu-img", "qemu-utils");
        folder = temporary;
        provider = Files.createDirectory(folder.resolve("node-0"));
        consumer = folder.resolve("node-1");
        mount(provider);
        devnet = Devnet.found(folder, Devnet.NODES_MIN);
        config = Files.readString(provider.resolve("omerta.yaml")).replace("kind: process, price: 2", OFFER);
        Files.writeString(provider.resolve("omerta.yaml"), config);
        devnet.start(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
                null,
                HostClock.system());
        devnet.awaitConnections();
        add("junk", 100_000);
        await(this::isFree);
    }

    private static void mount(Path on) {
        Guests.require(
                Guests.succeeds("mount", "-t", "tmpfs", "-o", "size=160m,mode=700", "omerta-test", on),
                "a small disk needs the right to mount one");
    }

    @AfterAll
    void stop() {
        if (devnet != null) {
            devnet.close();
        }
        if (provider != null) {
            Guests.succeeds("umount", "-R", "-l", provider);
        }
    }

    @AfterEach
    void nothingIsLost() throws Exception {
        await(this::isFree);
        await(this::nothingIsPaid);
        try (Stream<Path> files = Files.walk(provider.resolve("images"))) {
            assertEquals(
                    List.of(),
                    files.filter(file -> file.toString().endsWith(".draft")).toList());
        }
        assertEquals(List.of(), machineFolders());
    }

    private List<Path> machineFolders() throws IOException {
        try (Stream<Path> files = Files.list(provider.resolve("machines"))) {
            return files.filter(Files::isDirectory).toList();
        }
    }

    private static int run(Transcript to, Path node, String line) {
        return Omerta.run(to.terminal(), (line + " --data " + node).split(" "));
    }

    private int run(Path node, String line) {
        transcript = Transcript.ofFiles();
        return run(transcript, node, line);
    }

    private String output(Path node, String line) {
        assertEquals(0, run(node, line), () -> transcript.err());
        return transcript.out();
    }

    private boolean isFree() {
        return run(consumer, "machine offers --json") == 0 && transcript.out().contains("\"free\" : 1");
    }

    /** Every lock is closed without a claim, and has cost its fee alone. */
    private boolean nothingIsPaid() throws IOException {
        JsonNode wallet = new JsonMapper().readTree(output(consumer, "node wallet --json"));
        long micros = 0;
        for (JsonNode payment : wallet.required("payments")) {
            if (!payment.required("for").asText().startsWith("nothing was served")) {
                return false;
            }
            micros += FEE_MICROS;
        }
        for (String part : List.of("free_credits", "locked_credits")) {
            micros += new BigDecimal(wallet.required(part).asText())
                    .movePointRight(6)
                    .longValueExact();
        }
        return micros == 1_000_000_000;
    }

    private void await(Callable<Boolean> condition) throws Exception {
        long until = System.nanoTime() + PATIENCE_NANOS;
        while (!condition.call()) {
            assertTrue(System.nanoTime() - until < 0, transcript.out() + transcript.err());
            Thread.sleep(100);
        }
    }

    /** The command fails, and all that it says after its steps is this. */
    private void assertRefused(String line, String pattern) {
        assertEquals(3, run(consumer, line), () -> transcript.err());
        String error = transcript.err().substring(transcript.err().indexOf("error: "));
        assertTrue(error.matches("error: " + pattern + "\n"), error);
    }

    private Path zeros(long bytes) throws IOException {
        Path file = folder.resolve("zeros-" + bytes);
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(bytes);
        }
        return file;
    }

    /** Gives the file of its only part. */
    private Path add(String name, long bytes) throws IOException {
        output(consumer, "machine image add " + name + " --kernel " + zeros(bytes) + " --initramfs " + zeros(bytes));
        ImageStore images = new ImageStore(consumer.resolve("images"));
        return images.file(images.find(name).orElseThrow().parts().get(0));
    }

    private void offer(String instead) throws IOException {
        Files.writeString(provider.resolve("omerta.yaml"), config.replace(OFFER, instead));
        output(provider, "node reload");
    }

    @Test
    void noOffers() throws IOException {
        offer(OFFER + ", consumers: [" + "ab".repeat(32) + "]");
        try {
            assertRefused(
                    "machine request --image junk",
                    "no reachable peer offers VMs; \"omerta node peers\" lists the peers");
        } finally {
            offer(OFFER);
        }
    }

    @Test
    void aPriceAboveTheLimit() {
        assertRefused(
                "machine request --image junk --price-max 1.5",
                "none of 1 offers matches: one costs 2 credits an hour; .*");
    }

    @Test
    void aMachineThatIsTooLarge() {
        assertRefused(
                "machine request --image junk --memory 1GiB",
                "none of 1 offers matches: one has 512 MiB of memory; .*");
        assertRefused(
                "machine request --image junk --disk 1GiB",
                "none of 1 offers matches: one has 64 MiB of disk where 1024 MiB are needed; .*");
    }

    @Test
    void tooLittleMoneyKeepsNoPlaceTaken() throws IOException {
        offer(OFFER.replace("price: 2", "price: 900"));
        try {
            assertRefused(
                    "machine request --image junk --time 2h --price-max 900",
                    "the account cannot spend so much: the rental locks 1800 credits, and 999.* are spendable. Ask for less time.*");
        } finally {
            offer(OFFER);
        }
    }

    @Test
    void aJobWhoseTasksWouldAllGetTheSameText(@TempDir Path study) throws IOException {
        Path job = Files.writeString(study.resolve("job.yaml"), "image: junk\ncount: 2\nout: got\nrun: cat part-{i}\n");

        assertRefused("swarm run -f " + job, ".i. is replaced only in --each.*");
    }

    @Test
    void anUnknownImage() {
        assertRefused("machine request --image jnuk", "there is no image \"jnuk\"; .*");
    }

    @Test
    void aDamagedImage() throws IOException {
        Path part = add("damaged", 3);
        Files.writeString(part, "bad");
        assertRefused("machine request --image damaged", "the image \"damaged\" is damaged; make or add it again");
        Files.delete(part);
        assertRefused(
                "machine request --image damaged",
                "the image \"damaged\" is damaged: a part is missing; make it again");
    }

    @Test
    void anImageThatIsTooLarge() throws IOException {
        assertRefused(
                "machine image add huge --kernel " + zeros(9L << 30),
                "the image cannot be added: .* has 9216 MiB, and a part of an image at most 8192");
        output(consumer, "machine image add large --kernel " + zeros(100 << 20) + " --initramfs " + zeros(1));
        assertRefused(
                "machine request --image large",
                "no VM is available; .*: it has 9. MiB of disk left, and this VM with its image needs 101");
    }

    @Test
    void aFullDisk() throws IOException {
        add("new", 5);
        Path filler = Files.write(provider.resolve("filler"), new byte[100 << 20]);
        try {
            assertRefused(
                    "machine request --image new",
                    "no VM is available; .*: it has 0 MiB of disk left, and this VM with its image needs 1");
            assertEquals(3, run(provider, "machine image add own --kernel " + zeros(1 << 20)));
            assertTrue(
                    transcript.err().matches("error: .* has 1 MiB, and the disk of .* has 0 to spare\n"),
                    transcript.err());
        } finally {
            Files.delete(filler);
        }
    }

    @Test
    void aFullDiskOfTheConsumer() throws IOException {
        Path rented = consumer.resolve("rented");
        assertTrue(Guests.succeeds("mount", "-t", "tmpfs", "-o", "size=4k", "omerta-test", rented));
        try {
            Files.write(rented.resolve("filler"), new byte[4_096]);
            assertRefused(
                    "machine request --image junk",
                    "nothing is rented, since .* cannot be written: No space left on device");
        } finally {
            assertTrue(Guests.succeeds("umount", rented));
        }
    }

    @Test
    void aPlaceThatIsNoneAndUserDataThatIsTooLong() throws IOException {
        assertRefused("machine request --image junk --allow 1.2.3", "\"1.2.3\" is not a destination: .*");
        assertRefused(
                "machine request --image junk --user-data " + zeros(65_537),
                "--user-data: .* has more than 64 KiB; .*");
    }

    @Test
    void aKernelThatIsNone() {
        assertRefused(
                "machine request --image junk",
                "(?s).*it has ended before it was up; its console ends with:\nqemu.*kernel.*");
    }

    @Test
    void aCloudImageThatIsNoneOrLeadsToOtherFiles() throws IOException {
        assertRefused(
                "machine image add cloud --cloud " + zeros(512),
                ".*the cloud image is not a qcow2 file; \"qemu-img convert .*");
        Path file = folder.resolve("leading.qcow2");
        for (String option :
                List.of("backing_fmt=raw,backing_file=" + zeros(512), "data_file=" + folder.resolve("data"))) {
            assertTrue(Guests.succeeds("qemu-img", "create", "-f", "qcow2", "-o", option, file, "1M"));
            assertRefused(
                    "machine image add cloud --cloud " + file, ".*the cloud image has content in another file; .*");
        }
    }

    /** One machine shows all three, since its disk takes seconds to make. */
    @Test
    void aGuestThatNeverComesUpAFolderThatCannotBeDeletedAndAProviderWithoutRoom() throws Exception {
        ByteBuffer disk = ByteBuffer.allocate(1 << 20)
                .put(HexFormat.of().parseHex(BOOT_SECTOR))
                .put(256, "\nwritten & read\n".getBytes(StandardCharsets.US_ASCII))
                .putShort(510, (short) 0x55aa);
        Path image = folder.resolve("sector.qcow2");
        assertTrue(Guests.succeeds(
                "qemu-img", "convert", "-O", "qcow2", Files.write(folder.resolve("sector"), disk.array()), image));
        output(consumer, "machine image add sector --cache --cloud " + image);
        Transcript request = Transcript.ofFiles();
        CompletableFuture<Integer> exit = CompletableFuture.supplyAsync(
                () -> run(request, consumer, "machine request --image sector"),
                task -> new Thread(task, "request").start());
        await(() -> !machineFolders().isEmpty());
        Path busy = Files.createDirectory(machineFolders().get(0).resolve("busy"));
        mount(busy);
        try {
            String session = String.valueOf(machineFolders().get(0).getFileName());
            Path unreadable = Files.write(provider.resolve("names"), new byte[] {-1, -1});
            assertThrows(NodeRefusedException.class, new NodeFolder(provider)::names);
            List<String> notice = StopNotice.lines(new NodeFolder(provider));
            Files.delete(unreadable);
            assertEquals(1, notice.size(), notice::toString);
            assertTrue(notice.get(0).startsWith("ends VM " + session.substring(0, 12) + " of "), notice::toString);
            assertEquals(3, exit.get());
            assertTrue(
                    request.err()
                            .matches("(?s).*it has ended before it was up; its console ends with:.*written & read.*"),
                    request.err());
            await(() ->
                    output(provider, "node machines").contains("is not gone: " + busy + ": Device or resource busy"));
            assertTrue(output(provider, "node status").contains("is not gone"), transcript.out());
            assertRefused(
                    "machine request --image junk",
                    "all matching VMs are taken; try again later, or queue for one with --wait");
        } finally {
            assertTrue(Guests.succeeds("umount", busy));
        }
        assertTrue(
                new ImageStore(provider.resolve("images"))
                        .isSound(new ImageStore(consumer.resolve("images"))
                                .find("sector")
                                .orElseThrow()),
                "the guest has written to its overlay");
    }

    @ParameterizedTest
    @CsvSource({
        "'', 'qemu-system-x86_64 is not there: .*apt-get install qemu-system-x86.*'",
        "6.2.0, 'QEMU 6.2 is too old: VMs need 7.2, .*'"
    })
    void qemuMissingOrTooOld(String version, String pattern, @TempDir Path programs) throws Exception {
        if (!version.isEmpty()) {
            assertTrue(Files.writeString(
                            programs.resolve("qemu-system-x86_64"),
                            "#!/bin/sh\necho QEMU emulator version " + version + "\n")
                    .toFile()
                    .setExecutable(true));
        }
        Path node = programs.resolve("node");
        output(node, "node create");
        Files.writeString(node.resolve("omerta.yaml"), config);
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.add(1, "-XX:TieredStopAtLevel=1");
        words.addAll(List.of("node", "start", "--data", node.toString()));
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().put("PATH", programs.toString());
        Process start = builder.redirectErrorStream(true).start();
        try {
            assertTrue(start.waitFor(PATIENCE_NANOS, TimeUnit.NANOSECONDS));
            String said = new String(start.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(said.matches("\\S+ error machines.kind is qemu, but " + pattern + "\n"), said);
            assertEquals(3, start.exitValue(), "a service is not to try again");
        } finally {
            start.destroyForcibly();
        }
    }
}
