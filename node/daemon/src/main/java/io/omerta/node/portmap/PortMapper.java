package io.omerta.node.portmap;

import io.omerta.node.portmap.PortMapping.State;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps a port mapped at the default gateway, on a thread of its own, until it is closed. For use by several threads. */
public final class PortMapper implements AutoCloseable {
    private static final Duration RETRY = Duration.ofSeconds(10);

    /** Enough for a request under way to time out, and for the release after it. */
    private static final long CLOSE_MILLIS = 15_000;

    private static final PortMapping NO_GATEWAY = new PortMapping(
            State.NO_GATEWAY,
            Optional.empty(),
            "there is no router to ask for a port: this computer has no IPv4 default gateway",
            "check the network connection, and whether a VPN holds the default route");

    private final Supplier<Optional<Gateway>> gateways;
    private final Function<Gateway, MappedPort> ports;
    private final Consumer<PortMapping> onChange;
    private final Thread thread = new Thread(this::run, "port-mapper");

    /** A signal may end the process while the node starts, before anything else would close the mapper. */
    private final Thread onExit = new Thread(this::close, "port-release");

    private final Semaphore wakeUps = new Semaphore(0);
    private final CountDownLatch attempted = new CountDownLatch(1);
    private volatile PortMapping status = PortMapping.PENDING;
    private volatile boolean closed;
    private @Nullable MappedPort mapped;

    private PortMapper(
            Supplier<Optional<Gateway>> gateways, Function<Gateway, MappedPort> ports, Consumer<PortMapping> onChange) {
        this.gateways = gateways;
        this.ports = ports;
        this.onChange = onChange;
    }

    /**
     * Returns at once.
     *
     * @param port the local UDP port; the same external port is asked for
     * @param tcp whether to map the TCP port too; true only if this node is what listens there
     * @param owner the same at each start, such as the peer id, so that a node can renew its mappings after a crash; only its hash is sent
     * @param onChange is called on the mapper's thread with each status that differs from the last, and on either thread if the release fails
     */
    public static PortMapper start(int port, boolean tcp, String owner, Consumer<PortMapping> onChange) {
        return start(DefaultGateway::find, port, tcp, owner, onChange);
    }

    static PortMapper start(
            Supplier<Optional<Gateway>> gateways, int port, boolean tcp, String owner, Consumer<PortMapping> onChange) {
        if (port < 1 || port > 65_535) { // to a router, 0 means all ports
            throw new IllegalArgumentException("a mapped port is from 1 to 65535, but " + port + " was given");
        }
        PortMapper mapper = new PortMapper(
                gateways, gateway -> new MappedPort(gateway, port, tcp, nonce(owner, gateway)), onChange);
        try {
            Runtime.getRuntime().addShutdownHook(mapper.onExit);
        } catch (IllegalStateException exiting) {
            mapper.closed = true;
        }
        mapper.thread.setDaemon(true);
        mapper.thread.start();
        return mapper;
    }

    private static byte[] nonce(String owner, Gateway gateway) {
        String text = "port mapping " + owner + " " + gateway.localAddress().getHostAddress();
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** The status once the first attempt has ended, or after the timeout. A silent router takes five seconds. */
    public PortMapping await(Duration timeout) {
        try {
            var unused = attempted.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return status;
    }

    /** Asks again now. Without this call, a change is noticed within a minute. */
    public void networkChanged() {
        wakeUps.release();
    }

    private void run() {
        try {
            while (!closed) {
                Duration pause = RETRY;
                try {
                    pause = refresh();
                } catch (RuntimeException e) {
                    report(new PortMapping(
                            State.NO_ANSWER,
                            Optional.empty(),
                            "port mapping failed: " + e,
                            "forward the port by hand"));
                }
                attempted.countDown();
                if (wakeUps.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                    wakeUps.drainPermits();
                }
            }
            if (mapped != null && gateways.get().equals(Optional.of(mapped.gateway()))) {
                mapped.release().ifPresent(onChange);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration refresh() {
        Optional<Gateway> gateway = gateways.get();
        if (gateway.isEmpty()) {
            report(NO_GATEWAY);
            return RETRY;
        }
        // A former gateway is left to expire its lease: on this network, its address may be anybody's.
        if (mapped == null || !mapped.gateway().equals(gateway.get())) {
            mapped = ports.apply(gateway.get());
        }
        Duration pause = mapped.refresh(() -> closed);
        report(mapped.status());
        return pause;
    }

    private void report(PortMapping now) {
        if (!closed && !now.equals(status)) {
            status = now;
            onChange.accept(now);
        }
    }

    /** Releases the mappings; waits at most 15 seconds for the router. */
    @Override
    public void close() {
        closed = true;
        wakeUps.release();
        try {
            thread.join(CLOSE_MILLIS);
            if (thread.isAlive()) {
                onChange.accept(new PortMapping(
                        State.NO_ANSWER,
                        Optional.empty(),
                        "the router did not confirm the release of the port within " + CLOSE_MILLIS / 1_000 + " s",
                        "check its list of port mappings"));
            }
            Runtime.getRuntime().removeShutdownHook(onExit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IllegalStateException exiting) {
            // The hook runs already.
        }
    }
}
