package io.omerta.node.machine;

import static io.omerta.node.machine.QemuMachine.nameOf;

import io.omerta.node.compute.Machines;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Machines of QEMU, each run by an ordinary user's process that sees nothing but its folder. The only way out of a machine is
 * its card, whose other end is this process, and which leads to the consumer.
 */
public final class QemuMachines implements Machines {
    /** Where SSH answers, in the machine's own network. */
    public static final String ENDPOINT = "10.0.2.15:22";

    private static final long BOOT_NANOS = 240_000_000_000L;

    /** An accelerator that has not booted the small image by then never will. */
    private static final long TRIAL_NANOS = 30_000_000_000L;

    private static final long RESTORE_NANOS = 60_000_000_000L;

    /** What a saved state leaves of the disk. It has about 100 MiB itself. */
    private static final long STATE_RESERVE_BYTES = 512L << 20;

    private final Tunnels tunnels;
    private final ImageStore images;
    private final Function<Hash, Optional<Order>> orders;
    private final AcceleratorChoice accelerators;
    private final QemuCommand command;
    private final Scopes scopes;
    private final long silenceNanos;
    private final DiskStock stock = new DiskStock();
    private final Map<Hash, QemuMachine> machines = new ConcurrentHashMap<>();
    private final Set<Hash> awaitingTrial = ConcurrentHashMap.newKeySet();
    private volatile @Nullable WarmStarts warmStarts;
    private volatile boolean triedWithoutImage;
    private volatile boolean bootHasFailed;
    private volatile long bootMillis;

    /**
     * @param orders what was promised for a session
     */
    public QemuMachines(QemuCheck check, Tunnels tunnels, ImageStore images, Function<Hash, Optional<Order>> orders) {
        this(check, Scopes.find(), tunnels, images, orders);
    }

    QemuMachines(
            QemuCheck check,
            Scopes scopes,
            Tunnels tunnels,
            ImageStore images,
            Function<Hash, Optional<Order>> orders) {
        this(check, scopes, tunnels, images, orders, () -> Accelerator.presentFor(check.architecture()), TRIAL_NANOS);
    }

    /** @param silenceNanos for how long a rented VM may show no sign of life with an unproven accelerator */
    QemuMachines(
            QemuCheck check,
            Scopes scopes,
            Tunnels tunnels,
            ImageStore images,
            Function<Hash, Optional<Order>> orders,
            Supplier<Accelerator> present,
            long silenceNanos) {
        this.silenceNanos = silenceNanos;
        this.scopes = scopes;
        this.tunnels = tunnels;
        this.images = images;
        this.orders = orders;
        this.accelerators = new AcceleratorChoice(
                present, quick -> GuestTrial.working(check, scopes, quick, images, trialImage()), System::nanoTime);
        this.command = new QemuCommand(check.program(), check.confined(), check.sandboxed(), check.architecture());
    }

    /** Makes a machine that is not started yet. */
    private QemuMachine add(Hash session, Path folder) throws IOException {
        Order order = orders.apply(session).orElseThrow(() -> new IOException("nobody has reserved it"));
        QemuMachine machine = new QemuMachine(
                session,
                folder,
                order,
                tunnels,
                accelerator -> launch(session, folder, order, accelerator, QemuCommand.Start.COLD));
        machines.put(session, machine);
        return machine;
    }

    private Guard launch(Hash session, Path folder, Order order, Accelerator accelerator, QemuCommand.Start start)
            throws IOException {
        ScratchDisk scratch = start == QemuCommand.Start.BLANK ? null : disk(session, folder, order);
        return Guard.start(
                scopes.around(
                        nameOf(session) + "-" + accelerator.word()
                                + (start == QemuCommand.Start.COLD
                                        ? ""
                                        : "-" + start.name().toLowerCase(Locale.ROOT)),
                        order.size(),
                        command.of(nameOf(session), folder, order, images, accelerator, scratch, start)),
                folder,
                order.size().spentDiskBytes(),
                order.size().cpus());
    }

    private @Nullable ScratchDisk disk(Hash session, Path folder, Order order) throws IOException {
        CloudDisk.requireUsable(images.seenBy(order), order.image(), order.size());
        Files.deleteIfExists(ScratchDisk.fileIn(folder)); // of an earlier start
        long bytes = order.size().scratchBytes();
        if (order.image().isCloud()) {
            return ScratchDisk.overlay(nameOf(session), folder, bytes);
        }
        return bytes == 0 ? null : ScratchDisk.make(nameOf(session), folder, bytes, stock);
    }

    /** Repeats a trial that had no guest to boot, as soon as there is one. */
    public void tryWithImage() {
        try {
            if (triedWithoutImage
                    && DefaultImage.find(images, command.architecture()).isPresent()) {
                accelerators.forget();
            }
        } catch (IOException unreadable) {
            // The trial would not find it either.
        }
    }

    @Override
    public Running create(Hash session, Path folder) throws IOException {
        awaitingTrial.add(session);
        tryWithImage();
        Accelerator accelerator = accelerators.forVm(() -> awaitingTrial.contains(session));
        if (!awaitingTrial.remove(session)) {
            throw new IOException("nobody wants it any more");
        }
        try {
            QemuMachine machine = add(session, folder);
            if (startsWarm(session, folder, machine, accelerator)) {
                awaitUp(session, machine, BOOT_NANOS, true);
                return machine;
            }
            BootAttempts.run(accelerator, accelerators::isProven, (next, impatient) -> {
                if (next != accelerator) {
                    doubt(accelerator);
                }
                machine.start(next);
                BootAttempts.Outcome outcome = machine.awaitAnswer(
                        BOOT_NANOS, () -> machine.bootNanos() > silenceNanos && impatient.getAsBoolean());
                if (outcome == BootAttempts.Outcome.ANSWERED) {
                    accelerators.served(next);
                }
                return outcome;
            });
            awaitUp(session, machine, BOOT_NANOS, true);
            return machine;
        } catch (IOException e) {
            doubt(accelerator);
            throw e;
        }
    }

    /** Lets VMs start from saved states from now on. */
    public void startWarm(Consumer<String> warn) {
        warmStarts = new WarmStarts(warn);
    }

    private boolean startsWarm(Hash session, Path folder, QemuMachine machine, Accelerator accelerator)
            throws IOException {
        WarmStarts warm = warmStarts;
        Order order = machine.order();
        if (warm == null || !accelerators.isProven(accelerator) || images.spareBytes() < 2 * STATE_RESERVE_BYTES) {
            return false;
        }
        Optional<WarmStarts.Shape> shape = WarmStarts.Shape.of(order, images, accelerator);
        return shape.isPresent()
                && warm.start(shape.get(), new WarmStarts.Vm() {
                    @Override
                    public SavedState save() throws IOException {
                        machine.stop();
                        long began = System.nanoTime();
                        Guard blank = launch(session, folder, order, accelerator, QemuCommand.Start.BLANK);
                        try {
                            return SavedState.of(blank, folder, images.spareBytes() - STATE_RESERVE_BYTES, () -> {
                                requireWanted();
                                if (System.nanoTime() - began > BOOT_NANOS) {
                                    throw new IOException("the guest has not booted in time");
                                }
                            });
                        } finally {
                            blank.end();
                            Leftovers.end(nameOf(session));
                        }
                    }

                    @Override
                    public void restore(SavedState state) throws IOException {
                        machine.restore(
                                accelerator,
                                chosen -> launch(session, folder, order, chosen, QemuCommand.Start.WARM),
                                state,
                                folder,
                                RESTORE_NANOS);
                    }

                    @Override
                    public void requireWanted() throws IOException {
                        machine.requireWanted();
                    }
                });
    }

    private void doubt(Accelerator accelerator) {
        if (accelerator != Accelerator.TCG) {
            bootHasFailed = true;
            accelerators.doubt();
        }
    }

    /** Only a failed boot is reason enough to download packages for a trial. */
    private Optional<Image> trialImage() {
        Optional<Image> image;
        try {
            image = bootHasFailed
                    ? Optional.of(DefaultImage.obtain(images, command.architecture(), step -> {}))
                    : DefaultImage.find(images, command.architecture());
        } catch (IOException unavailable) {
            image = Optional.empty();
        }
        triedWithoutImage = image.isEmpty();
        return image;
    }

    /** Boots a VM that has no consumer. */
    Speed trial(Hash session, Path folder, Accelerator accelerator) throws IOException {
        QemuMachine machine = add(session, folder);
        machine.start(accelerator);
        awaitUp(session, machine, accelerator == Accelerator.TCG ? BOOT_NANOS : TRIAL_NANOS, false);
        return new Speed(accelerator.word(), bootMillis);
    }

    private void awaitUp(Hash session, QemuMachine machine, long patienceNanos, boolean rented) throws IOException {
        machine.awaitUp(patienceNanos, rented);
        ScratchDisk.forgetKey(nameOf(session)); // the machine has read it
        bootMillis = machine.startNanos() / 1_000_000;
    }

    @Override
    public void remove(Hash session, Path folder) throws IOException {
        awaitingTrial.remove(session);
        QemuMachine machine = machines.remove(session);
        if (machine != null) {
            machine.end();
        }
        Leftovers.end(nameOf(session));
        ScratchDisk.forgetKey(nameOf(session));
    }

    @Override
    public void giveUp(Hash session) {
        awaitingTrial.remove(session);
        QemuMachine machine = machines.get(session);
        if (machine != null) {
            machine.giveUp();
        }
    }

    /**
     * How fast machines are here.
     *
     * @param accelerator kvm, hvf, or none; empty while no guest has come up with the one that VMs get
     * @param bootMillis that the last one took to come up, or 0
     */
    public record Speed(String accelerator, long bootMillis) {}

    public Speed speed() {
        return new Speed(accelerators.claimed().map(Accelerator::word).orElse(""), bootMillis);
    }

    /** Present while VMs are emulated. Asking also starts a trial of the accelerator if one is due. */
    public Optional<Emulation> emulation() {
        return accelerators
                .current()
                .filter(Accelerator.TCG::equals)
                .map(tcg -> Emulation.here(command.architecture()));
    }

    /** What confines VMs here, and the accelerator that is tried first. */
    public String confinement() {
        return (command.confined() ? "confined" : "not confined") + (command.sandboxed() ? "" : ", no sandbox") + "; "
                + scopes.description() + "; accelerator: "
                + Accelerator.presentFor(command.architecture()).word();
    }

    /**
     * Sees to it that the next scratch disk need not be waited for.
     *
     * @param draft a file that is there while one is made
     */
    public void stockDisk(Path draft) {
        stock.fill(draft);
    }

    /** Ends a trial, and waits for a disk that is being made. */
    public void close() {
        accelerators.close();
        stock.close();
        Optional.ofNullable(warmStarts).ifPresent(WarmStarts::close);
    }

    /** The last 64 KiB that a machine wrote to its console. */
    public String console(Hash session) throws IOException {
        QemuMachine machine = machines.get(session);
        if (machine == null) {
            throw new IOException("there is no such VM");
        }
        return machine.console();
    }
}
