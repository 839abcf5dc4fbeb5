package io.omerta.node.machine.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.node.machine.Guests;
import io.omerta.node.rent.consumer.SshKey;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real machine whose provider and consumer are in networks of their own. The build looks whether anything leaves at the
 * provider; with {@code -Domerta.machines=all} the way between the two is cut under a download, for 20 s in which the consumer gets another
 * address and for 100 s in which the provider does, and the time that the
 * processors spend is printed.
 */
class MachineInSpacesTest {
    private static final boolean ALL = "all".equals(System.getProperty("omerta.machines"));
    private static final int FIGURE_MEBIBYTES = 128;
    private static final int CUT_MEBIBYTES = 64;

    /** The mesh's packets, and the kernel's errors that quote one which found no way: bytes 28 to 31 are its ports. */
    private static final String MESH = "udp port 9999 or (tcp port 9999 and net 203.0.113.0/24) or arp"
            + " or (icmp[icmptype] = icmp-unreach and (icmp[28:2] = 9999 or icmp[30:2] = 9999))";

    @TempDir
    private Path folder;

    /** A consumer that does what it is told, line by line. */
    private record Shell(PrintStream to, BufferedReader from) {
        String run(String line) throws IOException {
            to.println(line);
            to.flush();
            return String.valueOf(from.readLine());
        }
    }

    private static String md5(int mebibytes) throws Exception {
        MessageDigest digest = MessageDigest.getInstance("MD5");
        SpacePrograms.content(mebibytes, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return HexFormat.of().formatHex(digest.digest());
    }

    private static String download(int mebibytes) {
        return "wget -q -O - http://" + Spaces.WEB + "/" + mebibytes + " | md5sum | cut -c1-32";
    }

    /** Seconds that a process, with all its threads, has computed. */
    private static double cpuSeconds(Process process) throws IOException {
        String[] fields =
                Files.readString(Path.of("/proc", "" + process.pid(), "stat")).split(" ");
        return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) / 100.0;
    }

    @Test
    void nothingOfAMachineLeavesAtItsProvider() throws Exception {
        String obstacle = Spaces.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle);
        Guests.qemu();
        Guests.image(Guests.store());
        SshKey unused = SshKey.in(folder.resolve("ssh")); // created once, before both sides read it
        try (Spaces spaces = new Spaces()) {
            Process web = spaces.java('i', "web", folder.toString());
            Process provider = spaces.java('p', "provider", folder.toString());
            assertEquals("ready", web.inputReader().readLine());

            Process consumer = spaces.java('c', "consumer", folder.toString());
            BufferedReader answers = consumer.inputReader(StandardCharsets.UTF_8);
            assertEquals("up", provider.inputReader().readLine());
            assertEquals("ready", answers.readLine());
            List<String> leaked = new CopyOnWriteArrayList<>();
            Process capture =
                    spaces.start('p', List.of("sh", "-c", "exec tcpdump -i any -nn -l 'not (" + MESH + ")' 2>&1"));
            assertTrue(
                    capture.inputReader().lines().anyMatch(line -> line.startsWith("listening on")),
                    "tcpdump has not started");
            Thread counting = new Thread(() -> capture.inputReader().lines().forEach(leaked::add));
            counting.start();
            Shell shell = new Shell(new PrintStream(consumer.getOutputStream(), true, StandardCharsets.UTF_8), answers);
            tryToLeave(shell);
            assertEquals(List.of(), leaked, "packets that left at the provider");
            if (ALL) {
                cutAndMeasure(spaces, shell, provider, consumer);
            }
            spaces.blockUdp();
            tryToLeave(shell);
            assertEquals(List.of(), leaked, "packets that left at the provider while the mesh used TCP");
            // The capture would have seen it.
            spaces.start('p', List.of("bash", "-c", "echo >/dev/tcp/" + Spaces.NEIGHBOUR + "/80"))
                    .waitFor();
            assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
                while (leaked.isEmpty()) {
                    Thread.sleep(10);
                }
            });
        }
    }

    private static void tryToLeave(Shell shell) throws Exception {
        assertEquals(md5(1), shell.run(download(1)));
        for (String forbidden : List.of(
                Spaces.NEIGHBOUR,
                "192.168.77.1",
                Spaces.PROVIDER,
                Spaces.CONSUMER,
                "10.0.2.2",
                "192.0.2.1",
                "169.254.77.7")) {
            String said = shell.run("wget -O - http://" + forbidden + "/1");
            assertTrue(said.contains("Connection refused"), forbidden + ": " + said);
            shell.run("echo x | nc -u -w 1 " + forbidden + " 53; ping -c 1 -W 1 " + forbidden);
        }
        assertEquals(md5(1), shell.run(download(1)));
    }

    private static void cutAndMeasure(Spaces spaces, Shell shell, Process provider, Process consumer) throws Exception {
        double[] before = {cpuSeconds(provider), cpuSeconds(consumer)};
        long began = System.nanoTime();
        shell.run("wget -q -O /dev/null http://" + Spaces.WEB + "/" + FIGURE_MEBIBYTES);
        double gibibytes = FIGURE_MEBIBYTES / 1024.0;
        System.out.println(String.format(
                Locale.ROOT,
                "%d MiB in %.1f s; CPU seconds for a GiB: provider %.1f, consumer %.1f",
                FIGURE_MEBIBYTES,
                (System.nanoTime() - began) / 1e9,
                (cpuSeconds(provider) - before[0]) / gibibytes,
                (cpuSeconds(consumer) - before[1]) / gibibytes));
        for (int seconds : new int[] {20, 100}) {
            long received = spaces.providerBytes();
            Thread cutting = new Thread(() -> {
                try {
                    while (spaces.providerBytes() < received + (8 << 20)) {
                        Thread.sleep(100);
                    }
                    spaces.cut(true);
                    spaces.move(seconds == 100);
                    Thread.sleep(seconds * 1_000L);
                    spaces.cut(false);
                } catch (IOException | InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            });
            cutting.start();
            assertEquals(md5(CUT_MEBIBYTES), shell.run(download(CUT_MEBIBYTES)), "after a cut of " + seconds + " s");
            assertTrue(!cutting.isAlive(), "the download was over before the cut");
            System.out.println("a download has survived a cut of " + seconds + " s");
        }
    }
}
