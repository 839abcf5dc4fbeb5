package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.compute.Machines;
import io.omerta.node.egress.Egress;
import io.omerta.node.egress.EgressRules;
import io.omerta.node.egress.Forward;
import io.omerta.node.egress.NoNetwork;
import io.omerta.node.egress.OfferedFile;
import io.omerta.node.egress.StartData;
import io.omerta.node.rent.consumer.SshKey;
import io.omerta.node.swarm.InputArchive;
import io.omerta.node.swarm.TaskScriptTrial;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.crypto.Ed25519Verifier;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** A real machine, between two ends of a tunnel without a mesh. */
class QemuMachinesTest {
    private static final PeerId CONSUMER = PeerId.of(new byte[PeerId.BYTES]);
    /** Processes are found by their session, so no other run on this computer may have the same. */
    private static final Hash SESSION = Hash.of(SecureRandom.getSeed(Hash.BYTES));

    /** Shows a machine the figures of one that stalls, first with its own memory and then with none. */
    private static final String STALLING =
            """
            exec 2>/dev/null
            victim() { sh -c "echo 1000 >/proc/self/oom_score_adj; exec sleep $1"; echo $?; }
            echo 'full avg10=90.00 avg60=20.00' >/tmp/pressure
            printf 'MemTotal:  100000 kB\\nMemAvailable:  900 kB\\n' >/tmp/memory
            ROOT=/proc/1/root
            chroot $ROOT mount -o bind /../tmp/pressure /proc/pressure/memory
            victim 4
            chroot $ROOT mount -o bind /../tmp/memory /proc/meminfo
            victim 60
            """;

    @TempDir
    private Path folder;

    private final AtomicReference<Tunnels> provider = new AtomicReference<>();

    private String ssh(SshKey key, int port, String command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        "ssh",
                        "-i",
                        key.file().toString(),
                        "-p",
                        "" + port,
                        "-o",
                        "StrictHostKeyChecking=no",
                        "-o",
                        "UserKnownHostsFile=/dev/null",
                        "-o",
                        "BatchMode=yes",
                        "-o",
                        "LogLevel=ERROR",
                        "root@127.0.0.1",
                        "timeout 120 sh")
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().write(command.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor(60, TimeUnit.SECONDS));
        return output;
    }

    /** A page for whoever connects. */
    private static void serve(ServerSocket web, String page) {
        while (!web.isClosed()) {
            try (Socket socket = web.accept()) {
                socket.getInputStream().read(new byte[4_096]);
                socket.getOutputStream()
                        .write(("HTTP/1.0 200 OK\r\nContent-Length: " + page.length() + "\r\n\r\n" + page)
                                .getBytes(StandardCharsets.US_ASCII));
            } catch (IOException closed) {
                // The test is over, or the client has gone.
            }
        }
    }

    /** What programs take for granted on any Linux. */
    private void assertUsual(SshKey key, int port, String name, String address) throws Exception {
        assertEquals("out\nin\n", ssh(key, port, "echo out > /dev/stdout; echo in | cat /dev/stdin"));
        assertEquals("err\n", ssh(key, port, "echo err > /dev/stderr"));
        assertEquals("fd\n", ssh(key, port, "echo fd | cat /dev/fd/3 3<&0"));
        assertEquals("1777\n1777\n", ssh(key, port, "stat -c %a /tmp /dev/shm"));
        assertEquals(name + "\n" + address + "\n", ssh(key, port, "cat /etc/hostname; hostname -i"));
        assertEquals("9000\n", ssh(key, port, "ulimit -n 9000; ulimit -n"));
        Path copy = folder.resolve("hostname");
        assertTrue(Guests.succeeds(
                "scp",
                "-s",
                "-Fnone",
                "-i",
                key.file(),
                "-P",
                port,
                "-oStrictHostKeyChecking=no",
                "-oUserKnownHostsFile=/dev/null",
                "root@127.0.0.1:/etc/hostname",
                copy));
        assertEquals(name + "\n", Files.readString(copy));
    }

    @Test
    void aSystemInAFolderRunsAsOnAComputerOfItsOwn() throws Exception {
        QemuCheck check = Guests.qemu();
        Guests.program("mksquashfs", "-version", "squashfs-tools");
        ImageStore images = Guests.store();
        Image small = Guests.image(images);
        Path system = folder.resolve("system");
        Path bin = Files.createDirectories(system.resolve("bin"));
        Files.write(bin.resolve("busybox"), Guests.firstFile(images, small, "bin/busybox"));
        Files.setPosixFilePermissions(bin.resolve("busybox"), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createSymbolicLink(bin.resolve("sh"), Path.of("busybox"));
        Files.writeString(Files.createDirectory(system.resolve("old")).resolve("mark"), "of the folder\n");
        RootDisk.pack(system, folder.resolve("disk"));
        List<Image.Part> parts = new ArrayList<>(small.parts());
        parts.add(images.add(Image.Role.ROOT, folder.resolve("disk")));
        SshKey key = SshKey.in(folder.resolve("ssh"));
        Order order = new Order(CONSUMER, new MachineSize(1, 192L << 20), new Image(parts), key.publicKey(), 3);
        Path own = Files.createDirectory(folder.resolve("machine"));
        try (Tunnels consumer = new Tunnels((to, message) -> provider.get().received(CONSUMER, message, 0));
                Tunnels ofProvider = new Tunnels((to, message) -> consumer.received(CONSUMER, message, 0))) {
            provider.set(ofProvider);
            QemuMachines machines = new QemuMachines(check, ofProvider, images, session -> Optional.of(order));
            Egress egress = egress(consumer, EgressRules.of(List.of("none")));
            CompletableFuture<Boolean> heard = new CompletableFuture<>();
            consumer.run(() -> egress.hear(22, 240_000_000_000L, heard::complete));
            try {
                machines.create(SESSION, own);
                assertTrue(heard.get(70, TimeUnit.SECONDS), "the SSH server greets");
                int port = Forward.open(consumer.loop(), egress, 0, 22).port();

                assertEquals("of the folder\n", ssh(key, port, "cat /old/mark"));
                assertUsual(key, port, "worker-3", "10.0.2.18");
                assertEquals("0\n", ssh(key, port, "unshare -Ur id -u"));
                assertEquals("0\n137\n", ssh(key, port, STALLING), "a program is ended only when memory is the cause");
            } finally {
                machines.remove(SESSION, own);
            }
        }
    }

    private OfferedFile inputs(byte[] content) throws IOException {
        Files.write(folder.resolve("input"), content);
        InputArchive.write(folder.resolve("tar"), folder, List.of("input"), List.of(), List.of());
        return new OfferedFile(folder.resolve("tar"), sent -> {});
    }

    private void assertInputsArrive(Egress egress, SshKey key, int port) throws Exception {
        byte[] content = new byte[1_500_000];
        new Random(1).nextBytes(content);
        egress.offer(inputs(content));
        String script = TaskScriptTrial.download(OfferedFile.URL)
                + "sha256sum </tmp/.omerta-up/work/in/input; rm -r /tmp/.omerta-up";
        assertEquals(HexFormat.of().formatHex(ImageStore.sha256().digest(content)) + "  -\n", ssh(key, port, script));
        assertTrue(ssh(key, port, script).contains("404"), "a file is served once");
    }

    private static long guestCpuMillis() {
        return ProcessHandle.current()
                .descendants()
                .map(ProcessHandle::info)
                .filter(each -> each.command().orElse("").contains("qemu"))
                .mapToLong(each -> each.totalCpuDuration().orElseThrow().toMillis())
                .sum();
    }

    /** A benchmark in paired rounds. The first also pays for the guest's first use of its memory. */
    @Test
    @EnabledIfSystemProperty(named = "omerta.machines", matches = "all")
    @Timeout(900)
    void costOfAnUpload() throws Exception {
        SshKey key = SshKey.in(folder.resolve("ssh"));
        Order order = new Order(
                CONSUMER, new MachineSize(1, 256L << 20), Guests.image(Guests.store()), key.publicKey(), Order.ALONE);
        Path own = Files.createDirectory(folder.resolve("machine"));
        try (Tunnels consumer = new Tunnels((to, message) -> provider.get().received(CONSUMER, message, 0));
                Tunnels ofProvider = new Tunnels((to, message) -> consumer.received(CONSUMER, message, 0))) {
            provider.set(ofProvider);
            QemuMachines machines =
                    new QemuMachines(Guests.qemu(), ofProvider, Guests.store(), session -> Optional.of(order));
            Egress egress = egress(consumer, EgressRules.of(List.of("none")));
            CompletableFuture<Boolean> heard = new CompletableFuture<>();
            consumer.run(() -> egress.serve(new StartData("01", "machine", key.publicKey(), "")));
            consumer.run(() -> egress.hear(22, 400_000_000_000L, heard::complete));
            try {
                machines.create(SESSION, own);
                assertTrue(heard.get());
                int port = Forward.open(consumer.loop(), egress, 0, 22).port();
                assertInputsArrive(egress, key, port);
                OfferedFile file = inputs(new byte[24 << 20]);
                String get = "wget -q -O /tmp/tar " + OfferedFile.URL;
                for (int round = 0; round < 3; round++) {
                    List<Long> millis = new ArrayList<>();
                    for (String script : List.of(
                            ":", get, get + "; tar -xf /tmp/tar -C /tmp", TaskScriptTrial.download(OfferedFile.URL))) {
                        egress.offer(file);
                        long before = guestCpuMillis();
                        assertEquals("0\n", ssh(key, port, script + "\necho $?; rm -rf /tmp/* /tmp/.omerta-up"));
                        millis.add(guestCpuMillis() - before);
                    }
                    System.out.println("guest CPU ms for 24 MiB [login, wget, wget and tar, upload]: " + millis);
                }
            } finally {
                machines.remove(SESSION, own);
            }
        }
    }

    private static Egress egress(Tunnels consumer, EgressRules rules) throws Exception {
        return consumer.loop()
                .submit(() -> Egress.open(
                        consumer,
                        SESSION,
                        CONSUMER,
                        rules,
                        NoNetwork.ofConsumer(),
                        Runnable::run,
                        (nonce, by, signature) -> {}))
                .get();
    }

    @Test
    void aMachineIsReachedAndBrowsesThroughItsConsumerAndLeavesNothing() throws Exception {
        QemuCheck check = Guests.qemu();
        ImageStore images = Guests.store();
        Image image = Guests.image(images);
        SshKey key = SshKey.in(folder.resolve("ssh"));
        ExecutorService serving = Executors.newSingleThreadExecutor();
        Path own = Files.createDirectories(folder.resolve("too long, for a socket".repeat(5)));
        try (ServerSocket web = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                Tunnels consumer = new Tunnels((to, message) -> provider.get().received(CONSUMER, message, 0));
                Tunnels ofProvider = new Tunnels((to, message) -> consumer.received(CONSUMER, message, 0))) {
            provider.set(ofProvider);
            serving.execute(() -> serve(web, "hello machine"));
            QemuMachines machines = new QemuMachines(
                    check,
                    ofProvider,
                    images,
                    session -> Optional.of(
                            new Order(CONSUMER, new MachineSize(1, 192L << 20), image, key.publicKey(), Order.ALONE)));
            EgressRules rules = EgressRules.of(List.of("local:" + web.getLocalPort()));
            Egress egress = egress(consumer, rules);
            var probes = consumer.loop().scheduleAtFixedRate(egress::probe, 0, 1, TimeUnit.SECONDS);
            CompletableFuture<Boolean> heard = new CompletableFuture<>();
            consumer.run(() -> egress.hear(22, 240_000_000_000L, heard::complete));
            Machines.Running machine = machines.create(SESSION, own);
            ByteString nonce = ByteString.of(new byte[32]);
            assertTrue(new Ed25519Verifier(1)
                    .verify(
                            machine.key(),
                            ComputeNatives.statement(SESSION, nonce, new Sha256Hasher()),
                            machine.answer(SESSION, nonce).orElseThrow()));
            assertTrue(heard.get(70, TimeUnit.SECONDS), "the SSH server greets");
            Forward forward = Forward.open(consumer.loop(), egress, 0, 22);
            assertEquals("Linux\n", ssh(key, forward.port(), "uname"));
            assertUsual(key, forward.port(), "machine", "10.0.2.15");
            assertEquals(
                    "hello machine",
                    ssh(key, forward.port(), "wget -q -O - http://consumer:" + web.getLocalPort() + "/"));
            long began = System.nanoTime();
            String refused = ssh(
                    key,
                    forward.port(),
                    "wget -O - http://consumer:" + forward.port() + "/; wget -O - http://10.0.2.4:" + forward.port()
                            + "/");
            assertEquals(2, refused.split("Connection refused", -1).length - 1, refused);
            assertTrue(System.nanoTime() - began < 10_000_000_000L, "nothing waits for a time-out");
            TaskScriptTrial.assertTasksRun(script -> ssh(key, forward.port(), script));
            StartData data = new StartData("01", "machine", key.publicKey(), "ä".repeat(32_768));
            consumer.run(() -> egress.serve(data));
            assertInputsArrive(egress, key, forward.port());
            String found = ssh(
                    key,
                    forward.port(),
                    "for f in user-data meta-data else; do wget -q -O - http://10.0.2.2/$f 2>&1; done");
            assertTrue(found.startsWith(data.userData() + "instance-id: omerta-01\n"));
            assertTrue(
                    found.contains("  - ssh-ed25519 " + key.publicKey() + "\n") && found.endsWith("404 Not Found\n"));
            for (int i = 0; i < 2; i++) {
                assertTrue(
                        machines.console(SESSION).contains("the machine is up"), "reading the console leaves it there");
            }
            assertTrue(consumer.traffic().bytes().getOrDefault("sent", 0L) > 65_536);
            ofProvider.received(CONSUMER, new byte[3], 0);
            assertEquals(1L, ofProvider.traffic().dropped().get("message_broken"));
            machine.pause(true);
            while (machine.answer(SESSION, nonce).isPresent()) {
                TimeUnit.MILLISECONDS.sleep(20); // until its last answer is too old
            }
            TimeUnit.SECONDS.sleep(3);
            machine.pause(false);
            assertEquals("Linux\n", ssh(key, forward.port(), "uname"), "it goes on where it stood still");
            long asked = System.currentTimeMillis() / 1_000;
            long guest =
                    Long.parseLong(ssh(key, forward.port(), "sleep 3; date +%s").strip());
            assertTrue(guest >= asked + 1, "the guest's clock is " + (asked + 3 - guest) + " s behind");
            probes.cancel(false);
            assertFalse(
                    Leftovers.of("omerta-" + SESSION.toHex().substring(0, 16)).isEmpty());
            machines.remove(SESSION, own);
            assertTrue(
                    Leftovers.of("omerta-" + SESSION.toHex().substring(0, 16)).isEmpty());
        } finally {
            serving.shutdownNow();
        }
    }
}
