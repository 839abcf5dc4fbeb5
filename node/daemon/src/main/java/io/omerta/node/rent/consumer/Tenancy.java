package io.omerta.node.rent.consumer;

import io.netty.channel.socket.DuplexChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.ScheduledFuture;
import io.omerta.node.egress.ConsumerNetwork;
import io.omerta.node.egress.Egress;
import io.omerta.node.egress.EgressRules;
import io.omerta.node.egress.Forward;
import io.omerta.node.egress.OfferedFile;
import io.omerta.node.egress.PrivateNetwork;
import io.omerta.node.egress.StartData;
import io.omerta.node.rent.RentException;
import io.omerta.node.stream.Reason;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.crypto.Ed25519Verifier;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The consumer's side of one machine while it has one: its network, and whether it is there. For use by several threads. */
public final class Tenancy {
    static final int SSH = 22;

    /** An outage of 30 s, and the time between two probes. */
    static final long FRESH_NANOS = 35_000_000_000L;

    /** Two probes are unanswered, and the third is due. */
    static final long OVERDUE_NANOS = 15_000_000_000L;

    /** From its first answer until its SSH server greets, at most: an emulated cloud image takes minutes. */
    static final long BOOT_NANOS = 600_000_000_000L;

    private static final long PROBE_SECONDS = 5;
    private static final long FIRST_PROBES_MILLIS = 200;
    private static final int LOOKUPS_AT_ONCE = 8;
    private static final int LOOKUPS_WAITING = 256;

    public final Rented rented;
    private final Tunnels tunnels;
    private final Egress egress;
    private final ScheduledFuture<?> first;
    private final ScheduledFuture<?> probes;
    private final List<Forward> forwards = new ArrayList<>();
    private final CompletableFuture<Boolean> ssh = new CompletableFuture<>();
    private final long knownAt = System.nanoTime();
    volatile long aliveAt = Long.MIN_VALUE;

    /** When it last had a reason not to answer. */
    private volatile long excusedAt = knownAt;

    /** Nobody wants it any more: it is to end as soon as it can. */
    volatile boolean unwanted;

    /** It had stopped answering when it became unwanted. */
    volatile boolean wasGivenUpSilent;

    volatile boolean hasBooted;

    /** The key that its provider has named for it; no other counts from then on. */
    volatile @Nullable PeerId machineKey;

    public Tenancy(Rented rented, SshKey key, Tunnels tunnels, ConsumerNetwork consumer, Executor lookups) {
        this.rented = rented;
        this.tunnels = tunnels;
        EgressRules rules = EgressRules.of(rented.allow());
        String hostName = rented.network().isEmpty() ? "machine" : "worker-" + rented.number();
        this.egress = onLoop(() -> {
            Egress opened =
                    Egress.open(tunnels, rented.session(), rented.provider(), rules, consumer, lookups, this::alive);
            opened.serve(new StartData(rented.id(), hostName, key.publicKey(), rented.userData()));
            return opened;
        });
        this.first =
                tunnels.loop().scheduleAtFixedRate(this::probeEagerly, 0, FIRST_PROBES_MILLIS, TimeUnit.MILLISECONDS);
        this.probes = tunnels.loop().scheduleAtFixedRate(egress::probe, PROBE_SECONDS, PROBE_SECONDS, TimeUnit.SECONDS);
    }

    /** Threads for the DNS queries of all VMs. */
    static ExecutorService lookupThreads() {
        ThreadPoolExecutor lookups = new ThreadPoolExecutor(
                LOOKUPS_AT_ONCE,
                LOOKUPS_AT_ONCE,
                30,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(LOOKUPS_WAITING),
                new DefaultThreadFactory("names", true));
        lookups.allowCoreThreadTimeOut(true);
        return lookups;
    }

    /** Gives the machine its place among its neighbours. */
    void join(PrivateNetwork network) {
        boolean unused = onLoop(() -> {
            egress.join(network, rented.number());
            return true;
        });
    }

    private <T> T onLoop(Callable<T> action) {
        var done = tunnels.loop().submit(action).awaitUninterruptibly();
        if (!done.isSuccess()) {
            throw new RentException("the VM's network fails: " + done.cause().getMessage(), done.cause());
        }
        return done.getNow();
    }

    private void probeEagerly() {
        if (aliveAt == Long.MIN_VALUE) {
            egress.probe();
        }
    }

    void alive(byte[] nonce, byte[] key, byte[] signature) {
        boolean genuine = new Ed25519Verifier(1)
                .verify(
                        PeerId.of(key),
                        ComputeNatives.statement(rented.session(), ByteString.of(nonce), new Sha256Hasher()),
                        Signature.of(signature));
        PeerId named = machineKey;
        if (genuine && (named == null || named.equals(PeerId.of(key)))) {
            boolean first = aliveAt == Long.MIN_VALUE;
            aliveAt = System.nanoTime();
            if (first) {
                egress.hear(SSH, BOOT_NANOS, heard -> {
                    if (heard) {
                        ssh.complete(true);
                    }
                });
            }
        }
    }

    /** Since the machine has answered last, or since this node knows it. */
    long silentNanos() {
        return System.nanoTime() - (aliveAt == Long.MIN_VALUE ? knownAt : aliveAt);
    }

    /** Its silence up to now has a known reason, and does not make it lost. */
    void excuse() {
        excusedAt = System.nanoTime();
    }

    boolean isLost() {
        return Math.min(silentNanos(), System.nanoTime() - excusedAt) >= FRESH_NANOS;
    }

    void giveUp() {
        if (!unwanted) {
            wasGivenUpSilent = silentNanos() >= FRESH_NANOS;
            unwanted = true;
        }
    }

    boolean isConnected() {
        return aliveAt != Long.MIN_VALUE && System.nanoTime() - aliveAt < FRESH_NANOS;
    }

    /** Waits until the SSH server has greeted. */
    boolean awaitSsh(long patienceNanos) {
        return ssh.copy()
                .completeOnTimeout(false, patienceNanos, TimeUnit.NANOSECONDS)
                .join();
    }

    /** Opens a port of this computer that leads to one of the machine; gives its number. */
    public int forward(int localPort, int machinePort) throws IOException {
        Forward forward = Forward.open(tunnels.loop(), egress, localPort, machinePort);
        synchronized (forwards) {
            forwards.add(forward);
        }
        return forward.port();
    }

    /** The ports of this computer that lead to the machine, in the order of their opening. */
    List<Forward> forwards() {
        synchronized (forwards) {
            return List.copyOf(forwards);
        }
    }

    /** Closes such a port. */
    public void closeForward(int localPort) {
        Forward forward;
        synchronized (forwards) {
            forward = forwards.stream()
                    .filter(each -> each.port() == localPort)
                    .findFirst()
                    .orElseThrow(() -> new RentException("port " + localPort + " does not lead to the VM " + rented.id()
                            + "; \"omerta machine list\" shows those that do"));
            forwards.remove(forward);
        }
        boolean unused = onLoop(() -> {
            forward.close();
            return true;
        });
    }

    /** Leads a connection to a port of the machine; the channel belongs to the tunnels' thread. */
    public void connect(int port, DuplexChannel channel, Runnable opened, Runnable whole, Consumer<Reason> failed) {
        tunnels.run(() -> egress.call(port, channel, opened, whole, failed));
    }

    public void close() {
        first.cancel(false);
        probes.cancel(false);
        synchronized (forwards) {
            forwards.forEach(Forward::close);
        }
        tunnels.run(egress::close);
    }

    /** Lets the VM fetch a file once; returns its address there. */
    String offer(Path file, LongConsumer sent) {
        egress.offer(new OfferedFile(file, sent));
        return OfferedFile.URL;
    }
}
