package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.machine.Guests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Prints the CPU time per task on a real guest, and sends a large image and input between nodes with the launcher's heap. */
@EnabledIfSystemProperty(named = "omerta.machines", matches = "all")
class JobCostsIT {
    private static final int TASKS = 30;

    @TempDir
    Path folder;

    private LocalNetwork network;

    @BeforeEach
    void start() throws Exception {
        Guests.qemu();
        network = new LocalNetwork(folder);
        network.found("ann");
        network.configure("ann", "{kind: qemu, count: 1, price: 0, memory: 5GiB}");
        network.spawn("ann", omerta("node start --data " + folder.resolve("ann")));
        network.create("bob", "join", network.invite("ann"));
        ClientTools.addSmallImage(network.folder("bob"));
        network.spawn("bob", omerta("node start --data " + folder.resolve("bob")));
        network.admit("ann", "bob");
    }

    @AfterEach
    void stop() {
        if (network != null) {
            network.close();
        }
    }

    private static List<String> omerta(String line) {
        List<String> words = new ArrayList<>(LocalNetwork.java(
                "-Xmx384m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=4",
                "-cp",
                System.getProperty("java.class.path"),
                Omerta.class.getName()));
        words.addAll(List.of(line.split(" ")));
        return words;
    }

    private String job(String options, String command) {
        return job(0, options, command).out();
    }

    private Transcript job(int status, String options, String command) {
        Transcript said = Transcript.ofFiles();
        assertEquals(
                status,
                Omerta.run(
                        said.terminal(),
                        Stream.concat(
                                        Stream.of(("swarm run --data ~/bob --machines 1 --allow none " + options)
                                                .replace("~", folder.toString())
                                                .split(" ")),
                                        Stream.of(command))
                                .toArray(String[]::new)),
                said::err);
        return said;
    }

    private static double cpuSeconds(String program) {
        return ProcessHandle.current()
                        .descendants()
                        .map(ProcessHandle::info)
                        .filter(each -> each.command().orElse("").contains(program))
                        .mapToLong(each -> each.totalCpuDuration().orElseThrow().toMillis())
                        .sum()
                / 1e3;
    }

    private void awaitTask(Future<String> job, int task) throws InterruptedException {
        while (!job.isDone() && !Files.exists(folder.resolve("out/" + task + ".out"))) {
            Thread.sleep(100);
        }
    }

    @Test
    void emptyTasks() throws Exception {
        CompletableFuture<String> job =
                CompletableFuture.supplyAsync(() -> job("--out ~/out --count " + (TASKS + 7), "true"));
        awaitTask(job, 4);
        double guest = cpuSeconds("qemu");
        double nodes = cpuSeconds("java");
        long began = System.nanoTime();
        awaitTask(job, 4 + TASKS);
        System.out.printf(
                "per task: guest %.2f CPU s, nodes %.2f CPU s, %.2f s elapsed%n",
                (cpuSeconds("qemu") - guest) / TASKS,
                (cpuSeconds("java") - nodes) / TASKS,
                (System.nanoTime() - began) / 1e9 / TASKS);
        job.get();
    }

    /** The provider checks the hash of the whole disk. The guest, which may be emulated, reads only its end. */
    @Test
    void anImageLargerThanTheHeapReachesTheGuest() throws Exception {
        String expected =
                ClientTools.run(folder, "sh", "-c", "head -c 1G /dev/urandom >disk; tail -c 1M disk | md5sum");
        ClientTools.addImage(network.folder("bob"), "large", "--root", folder.resolve("disk"));
        double before = cpuSeconds("java");
        assertEquals(expected, job("--count 1 --image large", "dd if=/dev/vda bs=1M skip=1023 | md5sum"));
        System.out.printf("1 GiB image: nodes %.0f CPU s%n", cpuSeconds("java") - before);
    }

    @Test
    void anInputLargerThanTheHeapReachesTheGuest() throws Exception {
        String expected = ClientTools.run(folder, "sh", "-c", "head -c 1G /dev/urandom >input; md5sum input");

        assertEquals(expected, job("--count 1 --in ~/input --memory 5GiB", "md5sum input"));
    }

    @Test
    void tasksAtTheLimitsOfOneVmKeepTheirOutputs() throws Exception {
        String said = job(
                        1,
                        "--count 4 --memory 192MiB --output out --out ~/got",
                        """
                mkdir out; echo kept | tee out/small
                case $OMERTA_TASK in
                0) cat /dev/zero >junk ;;
                1) tail /dev/zero ;;
                2) dd if=/dev/zero of=out/large bs=4k count=$(($(stat -f -c %a .) * 6 / 10)); wc -c <out/large >out/size ;;
                esac""")
                .err();
        assertTrue(
                said.contains("task 0: the VM's disk is full") && said.contains("task 1: the VM ran out of memory"),
                said);
        assertFalse(said.contains("is lost") || said.contains("task 2:") || said.contains("task 3:"), said);
        for (int task = 0; task < 4; task++) {
            assertEquals("kept\n", Files.readString(folder.resolve("got/" + task + "/out/small")));
            assertEquals("kept\n", Files.readString(folder.resolve("got/" + task + ".out")));
        }
        assertEquals(
                Files.size(folder.resolve("got/2/out/large")) + "\n",
                Files.readString(folder.resolve("got/2/out/size")));
    }
}
