package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.compute.Machines;
import io.omerta.node.egress.Egress;
import io.omerta.node.egress.EgressRules;
import io.omerta.node.egress.NoNetwork;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A provider without a small image, whose accelerator runs a few instructions and boots nothing. */
@Timeout(300)
class UnprovenAcceleratorIT {
    private static final PeerId CONSUMER = PeerId.of(new byte[PeerId.BYTES]);

    /** Emulates in place of HVF, but then never lets a guest with a card run. */
    private static final String QEMU =
            """
            #!/bin/sh
            case "$*" in *hvf*-netdev*) stopped=-S ;; esac
            for word; do
                shift
                case $word in hvf) word=tcg ;; host) word=max ;; esac
                set -- "$@" "$word"
            done
            exec PROGRAM "$@" $stopped
            """;

    private final Hash session = Hash.of(SecureRandom.getSeed(Hash.BYTES));
    private final AtomicReference<Tunnels> provider = new AtomicReference<>();

    @TempDir
    private Path folder;

    private QemuMachines machines(Tunnels tunnels, MachineSize size) throws IOException {
        QemuCheck real = Guests.qemu();
        Path program = Files.writeString(folder.resolve("qemu"), QEMU.replace("PROGRAM", real.program()));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        ImageStore images = new ImageStore(folder.resolve("images"));
        Image brought = Guests.image(Guests.store());
        for (Image.Part part : brought.parts()) {
            images.add(part.role(), Guests.store().file(part));
        }
        Order order = new Order(CONSUMER, size, brought, "A".repeat(68), Order.ALONE);
        return new QemuMachines(
                new QemuCheck(program.toString(), real.version(), false, real.sandboxed(), real.architecture()),
                Scopes.find(),
                tunnels,
                images,
                any -> Optional.of(order),
                () -> Accelerator.HVF,
                TimeUnit.SECONDS.toNanos(2));
    }

    @Test
    void aSilentVmIsEmulatedWithItsDiskAndTheTunnelThatItsConsumerHasOpened() throws Exception {
        Path own = Files.createDirectory(folder.resolve("machine"));
        try (Tunnels consumer = new Tunnels((to, message) -> provider.get().received(CONSUMER, message, 0));
                Tunnels ofProvider = new Tunnels((to, message) -> consumer.received(CONSUMER, message, 0))) {
            provider.set(ofProvider);
            QemuMachines machines = machines(ofProvider, new MachineSize(1, 192L << 20, 64L << 20));
            EgressRules rules = EgressRules.of(List.of("none"));
            CompletableFuture<Boolean> heard = new CompletableFuture<>();
            consumer.run(() -> Egress.open(
                            consumer,
                            session,
                            CONSUMER,
                            rules,
                            NoNetwork.ofConsumer(),
                            Runnable::run,
                            (nonce, by, sign) -> {})
                    .hear(22, 240_000_000_000L, heard::complete));
            try {
                Machines.Running machine = machines.create(session, own);
                List<String> told = new ArrayList<>();
                machine.onTrouble(told::add);
                machine.onEnd(() -> told.add("ended"));

                assertTrue(heard.get(), "the SSH server greets");
                assertEquals(List.of("it is emulated, because it did not boot with the provider's accelerator"), told);
                assertTrue(machines.console(session).contains(told.get(0)));
                assertFalse(Files.exists(ScratchDisk.keyOf(QemuMachine.nameOf(session))));
                assertEquals(List.of(), stopped());
            } finally {
                machines.remove(session, own);
                machines.close();
            }
        }
    }

    private List<ProcessHandle> stopped() {
        return Leftovers.of(QemuMachine.nameOf(session)).stream()
                .filter(process -> process.info().commandLine().orElse("").endsWith(" -S"))
                .toList();
    }

    /** Only the node's own choice of emulation has this option. */
    private boolean isInSecondStart() {
        return Leftovers.of(QemuMachine.nameOf(session)).stream()
                .anyMatch(process -> process.info().commandLine().orElse("").contains("tcg,tb-size"));
    }

    @Test
    void aVmCanBeGivenUpInItsSecondStartAndHasDecidedNothingForOthers() throws Exception {
        Path own = Files.createDirectory(folder.resolve("machine"));
        try (Tunnels nowhere = new Tunnels((to, message) -> {})) {
            QemuMachines machines = machines(nowhere, new MachineSize(1, 192L << 20));
            FutureTask<Machines.Running> made = new FutureTask<>(() -> machines.create(session, own));
            new Thread(made).start();
            try {
                while (!made.isDone() && (!Files.exists(own.resolve("qmp")) || !isInSecondStart())) {
                    TimeUnit.MILLISECONDS.sleep(50);
                }
                machines.giveUp(session);

                String failure = String.valueOf(
                        assertThrows(ExecutionException.class, made::get).getMessage());
                assertTrue(failure.endsWith("nobody wants it any more"), failure);
                assertEquals(Optional.empty(), machines.emulation());
                assertEquals("", machines.speed().accelerator(), "no guest has come up");
            } finally {
                machines.remove(session, own);
                machines.close();
            }
            assertEquals(List.of(), Leftovers.of(QemuMachine.nameOf(session)));
        }
    }
}
