package io.omerta.node.machine;

import io.omerta.node.compute.Machines;
import io.omerta.node.ops.ShortPath;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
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

    private static final long POLL_MILLIS = 20;

    private final Tunnels tunnels;
    private final ImageStore images;
    private final Function<Hash, Optional<Order>> orders;
    private final AcceleratorChoice accelerators;
    private final QemuCommand command;
    private final Scopes scopes;
    private final DiskStock stock = new DiskStock();
    private final Map<Hash, Machine> machines = new ConcurrentHashMap<>();
    private final Set<Hash> awaitingTrial = ConcurrentHashMap.newKeySet();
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
        this.scopes = scopes;
        this.tunnels = tunnels;
        this.images = images;
        this.orders = orders;
        this.accelerators = new AcceleratorChoice(
                () -> Accelerator.presentFor(check.architecture()),
                quick -> GuestTrial.working(check, scopes, quick, images, trialImage()),
                System::nanoTime);
        this.command = new QemuCommand(check.program(), check.confined(), check.sandboxed(), check.architecture());
    }

    /** One machine, from its folder to its end. */
    private final class Machine implements Running {
        private final Hash session;
        private final Signer signer;
        private final ByteString madeOf;
        private final CardSocket card;
        private final Guard guard;
        private final Console console = new Console();
        private final Standstill standstill;
        private volatile Consumer<String> onTrouble = line -> {};
        private volatile boolean ended;
        private volatile boolean unwanted;
        private volatile Runnable onEnd = () -> {};

        Machine(Hash session, Path folder, Order order, Accelerator accelerator) throws IOException {
            this.session = session;
            this.madeOf = order.image().digest(order.size());
            byte[] secret = new byte[KeyPair.PRIVATE_KEY_BYTES];
            new SecureRandom().nextBytes(secret);
            this.signer = new Ed25519Signer(KeyPair.ofPrivateKey(secret));
            ScratchDisk scratch = disk(session, folder, order);
            try (ShortPath socket = new ShortPath(folder.resolve("nic"))) {
                this.card = CardSocket.open(tunnels, session, order, socket.get(), this::signed, this::hasEnded);
            }
            try {
                this.guard = Guard.start(
                        scopes.around(
                                nameOf(session) + "-" + accelerator.word(),
                                order.size(),
                                command.of(nameOf(session), folder, order, images, accelerator, scratch)),
                        folder,
                        order.size().spentDiskBytes(),
                        order.size().cpus());
            } catch (IOException e) {
                card.close(tunnels);
                throw e;
            }
            guard.watch(console, this::hasEnded);
            this.standstill = new Standstill(folder.resolve("qmp"));
            if (scratch != null) {
                standstill.watch(() -> ended, this::troubled);
            }
        }

        private void troubled(String line) {
            console.note(line);
            onTrouble.accept(line);
        }

        private void hasEnded() {
            ended = true;
            onEnd.run();
        }

        private Optional<byte[][]> signed(byte[] nonce) {
            if (machines.get(session) != this) {
                return Optional.empty(); // it is only being made
            }
            return answer(session, ByteString.of(nonce))
                    .map(signature -> new byte[][] {signer.peerId().toByteArray(), signature.toByteArray()});
        }

        @Override
        public PeerId key() {
            return signer.peerId();
        }

        @Override
        public ByteString madeOf() {
            return madeOf;
        }

        @Override
        public String endpoint() {
            return ENDPOINT;
        }

        @Override
        public Optional<Signature> answer(Hash of, ByteString nonce) {
            return card.isAlive()
                    ? Optional.of(signer.sign(ComputeNatives.statement(of, nonce, new Sha256Hasher())))
                    : Optional.empty();
        }

        @Override
        public void pause(boolean paused) {
            standstill.pause(paused);
        }

        @Override
        public void onTrouble(Consumer<String> action) {
            onTrouble = action;
        }

        @Override
        public void onEnd(Runnable action) {
            onEnd = action;
            if (ended) {
                action.run();
            }
        }

        /**
         * Waits until the machine answers.
         *
         * @param rented and until its consumer has heard so through the tunnel
         */
        boolean comesUp(long patienceNanos, boolean rented) throws IOException {
            long until = System.nanoTime() + patienceNanos;
            while (!(card.isAlive() && (!rented || card.wasCalled()))) {
                if (unwanted || !machines.containsKey(session)) {
                    throw new IOException("nobody wants it any more");
                }
                if (ended) {
                    console.awaitLastWords();
                    throw new IOException("it has ended before it was up" + console.explanation());
                }
                if (System.nanoTime() - until > 0) {
                    return false;
                }
                try {
                    TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IOException("interrupted while the VM was booting", e);
                }
            }
            return true;
        }

        void end() throws IOException {
            onEnd = () -> {};
            card.close(tunnels);
            guard.end();
        }
    }

    private @Nullable ScratchDisk disk(Hash session, Path folder, Order order) throws IOException {
        CloudDisk.requireUsable(images, order.image(), order.size());
        long bytes = order.size().scratchBytes();
        if (order.image().isCloud()) {
            return ScratchDisk.overlay(nameOf(session), folder, bytes);
        }
        return bytes == 0 ? null : ScratchDisk.make(nameOf(session), folder, bytes, stock);
    }

    /** By which the processes of a machine are found, also by a later life of the node. */
    private static String nameOf(Hash session) {
        return "omerta-" + session.toHex().substring(0, 16);
    }

    @Override
    public Running create(Hash session, Path folder) throws IOException {
        if (triedWithoutImage
                && DefaultImage.find(images, command.architecture()).isPresent()) {
            accelerators.forget();
        }
        awaitingTrial.add(session);
        Accelerator accelerator = accelerators.forVm();
        if (!awaitingTrial.remove(session)) {
            throw new IOException("nobody wants it any more");
        }
        try {
            return boot(session, folder, accelerator, BOOT_NANOS, true);
        } catch (IOException e) {
            if (accelerator != Accelerator.TCG) {
                bootHasFailed = true;
                accelerators.doubt();
            }
            throw e;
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
        boot(session, folder, accelerator, accelerator == Accelerator.TCG ? BOOT_NANOS : TRIAL_NANOS, false);
        return new Speed(accelerator.word(), bootMillis);
    }

    private Machine boot(Hash session, Path folder, Accelerator accelerator, long patienceNanos, boolean rented)
            throws IOException {
        Order order = orders.apply(session).orElseThrow(() -> new IOException("nobody has reserved it"));
        long began = System.nanoTime();
        Machine machine = new Machine(session, folder, order, accelerator);
        machines.put(session, machine);
        if (!machine.comesUp(patienceNanos, rented)) {
            String missing = machine.card.isAlive()
                    ? "; it is up, but its consumer does not ask for it"
                    : machine.console.explanation();
            throw new IOException("it was not up after " + patienceNanos / 1_000_000_000 + " s" + missing);
        }
        ScratchDisk.forgetKey(nameOf(session)); // the machine has read it
        bootMillis = (System.nanoTime() - began) / 1_000_000;
        return machine;
    }

    @Override
    public void remove(Hash session, Path folder) throws IOException {
        awaitingTrial.remove(session);
        Machine machine = machines.remove(session);
        if (machine != null) {
            machine.end();
        }
        Leftovers.end(nameOf(session));
        ScratchDisk.forgetKey(nameOf(session));
    }

    @Override
    public void giveUp(Hash session) {
        awaitingTrial.remove(session);
        Machine machine = machines.get(session);
        if (machine != null) {
            machine.unwanted = true;
        }
    }

    /**
     * How fast machines are here.
     *
     * @param accelerator kvm, hvf, or none; empty until a trial has shown which
     * @param bootMillis that the last one took to come up, or 0
     */
    public record Speed(String accelerator, long bootMillis) {}

    public Speed speed() {
        return new Speed(accelerators.current().map(Accelerator::word).orElse(""), bootMillis);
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
    }

    /** The last 64 KiB that a machine wrote to its console. */
    public String console(Hash session) throws IOException {
        Machine machine = machines.get(session);
        if (machine == null) {
            throw new IOException("there is no such VM");
        }
        return machine.console.text();
    }
}
