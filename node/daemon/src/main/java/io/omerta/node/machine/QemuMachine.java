package io.omerta.node.machine;

import io.omerta.node.compute.Machines;
import io.omerta.node.machine.BootAttempts.Outcome;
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
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One machine, from its folder to its end. Its key, card and tunnel stay the same when QEMU is started again. */
final class QemuMachine implements Machines.Running {
    private static final long POLL_MILLIS = 20;

    /** Starts QEMU, with a new disk if the machine has one. */
    interface Launcher {
        Guard launch(Accelerator accelerator) throws IOException;
    }

    /** One start of QEMU. What it reports late does not concern the next. */
    private static final class Start {
        private final Console console = new Console();
        private final long began = System.nanoTime();
        private volatile long launched;
        private volatile boolean ended;
    }

    private final Hash session;
    private final Order order;
    private final Tunnels tunnels;
    private final Launcher launcher;
    private final Signer signer;
    private final ByteString madeOf;
    private final boolean hasDisk;
    private final Standstill standstill;
    private final CardSocket card;
    private @Nullable Guard guard;
    private boolean hasTriedAccelerator;
    private volatile Start current = new Start();
    private volatile Optional<String> fallback = Optional.empty();
    private volatile Consumer<String> onTrouble = line -> {};
    private volatile Runnable onEnd = () -> {};
    private volatile boolean started;
    private volatile boolean unwanted;

    QemuMachine(Hash session, Path folder, Order order, Tunnels tunnels, Launcher launcher) throws IOException {
        this.session = session;
        this.order = order;
        this.tunnels = tunnels;
        this.launcher = launcher;
        this.madeOf = order.image().digest(order.size());
        this.hasDisk = order.image().isCloud() || order.size().scratchBytes() > 0;
        this.standstill = new Standstill(folder.resolve("qmp"));
        byte[] secret = new byte[KeyPair.PRIVATE_KEY_BYTES];
        new SecureRandom().nextBytes(secret);
        this.signer = new Ed25519Signer(KeyPair.ofPrivateKey(secret));
        try (ShortPath socket = new ShortPath(folder.resolve("nic"))) {
            this.card = CardSocket.open(tunnels, session, order, socket.get(), this::signed, () -> hasEnded(current));
        }
    }

    Order order() {
        return order;
    }

    /** By which the processes of a machine are found, also by a later life of the node. */
    static String nameOf(Hash session) {
        return "omerta-" + session.toHex().substring(0, 16);
    }

    /** Starts QEMU, after ending an earlier start. */
    void start(Accelerator accelerator) throws IOException {
        start(accelerator, launcher);
    }

    /** Starts it from a saved state, and waits until the guest answers. */
    void restore(Accelerator accelerator, Launcher warm, SavedState state, Path folder, long patienceNanos)
            throws IOException {
        start(accelerator, warm);
        state.send(folder, () -> {
            requireWanted();
            if (current.ended || bootNanos() > patienceNanos) {
                throw new IOException("QEMU does not take it");
            }
        });
        if (awaitAnswer(patienceNanos, () -> false) != Outcome.ANSWERED) {
            throw new IOException("the guest does not answer");
        }
    }

    /** Ends QEMU, and keeps all that another start needs. */
    synchronized void stop() throws IOException {
        if (guard != null) {
            guard.end();
            guard = null;
            Leftovers.end(nameOf(session));
            card.unplug(tunnels);
        }
    }

    private synchronized void start(Accelerator accelerator, Launcher way) throws IOException {
        requireWanted();
        stop();
        fallback = Optional.of("it is emulated, because it did not boot with the provider's accelerator")
                .filter(line -> accelerator == Accelerator.TCG && hasTriedAccelerator);
        hasTriedAccelerator |= accelerator != Accelerator.TCG;
        Start start = new Start();
        current = start;
        guard = way.launch(accelerator);
        start.launched = System.nanoTime(); // the time for its disk is not the guest's
        started = true;
        guard.watch(start.console, () -> hasEnded(start));
        if (hasDisk) {
            standstill.watch(() -> start.ended, this::troubled);
        }
    }

    void requireWanted() throws IOException {
        if (unwanted) {
            throw new IOException("nobody wants it any more");
        }
    }

    private void troubled(String line) {
        current.console.note(line);
        onTrouble.accept(line);
    }

    private void hasEnded(Start start) {
        start.ended = true;
        if (start.equals(current)) {
            onEnd.run();
        }
    }

    private Optional<byte[][]> signed(byte[] nonce) {
        if (!started) {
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
        return QemuMachines.ENDPOINT;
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
        fallback.ifPresent(action);
    }

    @Override
    public void onEnd(Runnable action) {
        onEnd = action;
        if (current.ended) {
            action.run();
        }
    }

    /**
     * Waits until the guest answers for the first time.
     *
     * @param silentTooLong is asked while neither console nor card has shown a sign of life
     */
    Outcome awaitAnswer(long patienceNanos, BooleanSupplier silentTooLong) throws IOException {
        while (!card.hasAnswered()) {
            requireWanted();
            if (current.ended) {
                return Outcome.ENDED;
            }
            if (bootNanos() > patienceNanos) {
                return Outcome.LATE;
            }
            if (current.console.isEmpty() && !card.hasSent() && silentTooLong.getAsBoolean()) {
                return Outcome.SILENT;
            }
            rest();
        }
        return Outcome.ANSWERED;
    }

    /**
     * Waits until the machine is up, or says why it is not.
     *
     * @param patienceNanos counted from the last start
     * @param rented and until its consumer has heard so through the tunnel
     */
    void awaitUp(long patienceNanos, boolean rented) throws IOException {
        Console console = current.console;
        while (!(card.isAlive() && (!rented || card.wasCalled()))) {
            requireWanted();
            if (current.ended) {
                console.awaitLastWords();
                throw new IOException("it has ended before it was up" + console.explanation());
            }
            if (bootNanos() > patienceNanos) {
                String missing =
                        card.isAlive() ? "; it is up, but its consumer does not ask for it" : console.explanation();
                throw new IOException("it was not up after " + patienceNanos / 1_000_000_000 + " s" + missing);
            }
            rest();
        }
        fallback.ifPresent(console::note); // only now is it known that the image can boot
    }

    private static void rest() throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the VM was booting", e);
        }
    }

    /** Since QEMU was last started. */
    long bootNanos() {
        return System.nanoTime() - current.launched;
    }

    /** The same, with the time for its disk. */
    long startNanos() {
        return System.nanoTime() - current.began;
    }

    String console() {
        return current.console.text();
    }

    /** Lets a boot fail soon, and prevents another start. */
    void giveUp() {
        unwanted = true;
    }

    synchronized void end() throws IOException {
        giveUp();
        onEnd = () -> {};
        card.close(tunnels);
        if (guard != null) {
            guard.end();
        }
    }
}
