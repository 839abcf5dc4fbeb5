package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.egress.Egress;
import io.omerta.node.egress.EgressRules;
import io.omerta.node.egress.Forward;
import io.omerta.node.egress.NoNetwork;
import io.omerta.node.rent.consumer.SshKey;
import io.omerta.node.swarm.JobFolder;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real guests that start from a saved state. */
@Timeout(900)
class WarmStartIT {
    private static final PeerId CONSUMER = PeerId.of(new byte[PeerId.BYTES]);
    private static final MachineSize SIZE = new MachineSize(1, 192L << 20);
    private static final int STARTS = "all".equals(System.getProperty("omerta.machines")) ? 20 : 3;

    /** Notes how it is started. Once the file "upgraded" is there, its board is one that earlier states do not fit. */
    private static final String QEMU = """
            #!/bin/sh
            case "$*" in *-incoming*) kind=warm ;; *omerta.wait*) kind=blank ;; *) kind=cold ;; esac
            mkdir -p "$0.starts" && mkdir "$0.starts/$((10 + $(ls "$0.starts" | wc -l))) $kind"
            case "$*" in *-incoming*) [ ! -f "$0.broken" ] || exit 1 ;; esac
            [ ! -f "$0.upgraded" ] || set -- "$@" -machine pc-q35-7.0
            exec PROGRAM "$@"
            """;

    @TempDir
    private Path folder;

    private final AtomicReference<Tunnels> provider = new AtomicReference<>();
    private final Map<Hash, Order> orders = new ConcurrentHashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private Tunnels consumer;
    private QemuMachines machines;
    private Image image;
    private Optional<Image.Part> inputs = Optional.empty();

    @BeforeEach
    void connect() throws IOException {
        Guests.qemu();
        image = Guests.image(Guests.store());
        consumer = new Tunnels((to, message) -> provider.get().received(CONSUMER, message, 0));
        provider.set(new Tunnels((to, message) -> consumer.received(CONSUMER, message, 0)));
    }

    private void provideWith(QemuCheck check) throws IOException {
        machines = new QemuMachines(
                check,
                Scopes.find(),
                provider.get(),
                Guests.store(),
                session -> Optional.ofNullable(orders.get(session)),
                () -> Accelerator.TCG,
                0);
        machines.startWarm(warnings::add);
    }

    @AfterEach
    void close() throws IOException {
        if (machines != null) {
            machines.close();
            consumer.close();
            provider.get().close();
        }
    }

    /** Starts a VM with a key of its own, and returns the lines that a script prints there. */
    private List<String> onNewVm(MachineSize size, int number, String script) throws Exception {
        Hash session = Hash.of(SecureRandom.getSeed(Hash.BYTES));
        SshKey key = SshKey.in(folder.resolve("key-" + orders.size()));
        Path own = Files.createDirectory(folder.resolve("vm-" + orders.size()));
        orders.put(session, new Order(CONSUMER, size, image, key.publicKey(), number, inputs, Set.of()));
        CompletableFuture<Boolean> heard = new CompletableFuture<>();
        Egress egress = consumer.loop()
                .submit(() -> Egress.open(
                        consumer,
                        session,
                        CONSUMER,
                        EgressRules.of(List.of("none")),
                        NoNetwork.ofConsumer(),
                        Runnable::run,
                        (nonce, by, sign) -> {}))
                .get();
        consumer.run(() -> egress.hear(22, 600_000_000_000L, heard::complete));
        try {
            var unused = machines.create(session, own);
            assertTrue(heard.get());
            Process ssh = new ProcessBuilder(
                            "ssh",
                            "-Fnone",
                            "-i" + key.file(),
                            "-p" + Forward.open(consumer.loop(), egress, 0, 22).port(),
                            "-oStrictHostKeyChecking=no",
                            "-oUserKnownHostsFile=/dev/null",
                            "-oBatchMode=yes",
                            "-oLogLevel=ERROR",
                            "root@127.0.0.1",
                            script)
                    .redirectErrorStream(true)
                    .start();
            ssh.getOutputStream().close();
            List<String> lines = ssh.inputReader(StandardCharsets.UTF_8).lines().toList();
            assertEquals(0, ssh.waitFor(), lines::toString);
            return lines;
        } finally {
            machines.remove(session, own);
            consumer.run(egress::close);
        }
    }

    @Test
    void eachVmHasItsOwnKeysRandomnessAddressAndTimeAndNoTraceOfAnother() throws Exception {
        provideWith(Guests.qemu());
        Set<String> secrets = new HashSet<>();
        for (int start = 0; start < STARTS; start++) {
            long before = Instant.now().getEpochSecond();
            List<String> lines = onNewVm(SIZE, start, """
                    set -e
                    head -c 32 /dev/urandom | sha256sum; cat /etc/dropbear/* | sha256sum; cat /proc/sys/kernel/random/boot_id
                    cat /root/.ssh/authorized_keys; date +%s; hostname -i; ip -o address show eth0 | grep -c 'inet '
                    grep -c omerta.wait /proc/cmdline; find / -xdev -name trace | wc -l; touch /trace /tmp/trace
                    """);

            secrets.addAll(lines.subList(0, 4));
            long clock = Long.parseLong(lines.get(4));
            assertTrue(before - 2 <= clock && clock <= Instant.now().getEpochSecond() + 1, lines::toString);
            assertEquals(List.of("10.0.2." + (15 + start), "1", "1", "0"), lines.subList(5, lines.size()));
            Thread.sleep(start == 0 ? 5_000 : 0); // so that the state's own time would be wrong
        }
        assertEquals(4 * STARTS, secrets.size());
        assertEquals(List.of(), warnings);
    }

    @Test
    void theReseedProgramExitsWithTheKernelsAnswer() throws Exception {
        provideWith(Guests.qemu());
        String script = """
                reseed </dev/urandom; echo $?
                reseed </dev/null; echo $?
                echo nobody:x:9:9::/:/bin/sh >>/etc/passwd; su nobody -c 'reseed </dev/urandom'; echo $?
                """;

        assertEquals(List.of("0", "25", "1"), onNewVm(SIZE, Order.ALONE, script)); // ENOTTY and EPERM
    }

    @Test
    void disksHaveTheirOwnSizeAndContentAndNotThoseOfTheSavedGuest() throws Exception {
        provideWith(Guests.qemu());
        for (long mebibytes : List.of(64L, 96L)) {
            Path archive = Files.writeString(folder.resolve("inputs"), ("" + mebibytes).repeat((int) mebibytes << 8));
            inputs = Optional.of(Guests.store().inputsOf(CONSUMER).add(Image.Role.INPUTS, archive));
            assertEquals(
                    List.of("" + (mebibytes << 11), "1", "1", "" + mebibytes, Order.INPUTS_SERIAL + mebibytes),
                    onNewVm(
                            new MachineSize(1, SIZE.memoryBytes(), mebibytes << 20),
                            Order.ALONE,
                            "cat /sys/block/vda/size; grep -c /scratch /proc/mounts; grep -c omerta.wait /proc/cmdline;"
                                    + " cat /sys/block/vdb/size /sys/block/vdb/serial; head -c 2 /dev/vdb"));
        }
    }

    @Test
    void aStateThatNoLongerFitsIsBuiltAgainAndOneThatNeverDoesIsGivenUp() throws Exception {
        QemuCheck real = Guests.qemu();
        Path program = Files.writeString(folder.resolve("qemu"), QEMU.replace("PROGRAM", real.program()));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        provideWith(new QemuCheck(program.toString(), real.version(), false, real.sandboxed(), real.architecture()));

        for (String change : List.of("installed", "upgraded", "unchanged", "broken")) {
            Files.createFile(folder.resolve("qemu." + change));
            assertEquals(List.of("Linux"), onNewVm(SIZE, Order.ALONE, "uname"));
        }

        assertEquals(
                "blank warm, warm blank warm, warm, warm blank warm cold".replace(",", ""),
                JobFolder.content(folder.resolve("qemu.starts")).stream()
                        .map(start -> start.toFile().getName().substring(3))
                        .collect(Collectors.joining(" ")));
        assertEquals(1, warnings.size());
    }
}
