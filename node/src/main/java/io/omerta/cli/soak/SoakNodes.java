package io.omerta.cli.soak;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.node.DetachedStart;
import io.omerta.cli.terminal.CliExit;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.api.Request;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.devnet.Founding;
import io.omerta.node.devnet.StepFailedException;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.service.RunningNode;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a soak. A process for each would take 200 MB and a warm-up, so they share this one. But a thread cannot be killed: a victim
 * first moves to a process of its own, and comes back after its death. One thread moves nodes, and any may ask for them.
 */
final class SoakNodes implements AutoCloseable {
    static final long RATE_MICROS = 2_000_000;

    /** With the usual pauses, of ten minutes and a day, a soak would see hardly any testimony and no seal. */
    private static final String SETTINGS = """
            machines: {kind: process, count: 4, price: 2, pricing: fixed}
            gossip: {neighbours: %d}
            relay: {enabled: false}
            rules: {testimony_pause: %d s, seal_pause: 3 min}
            """;

    private static final Duration CALM = Duration.ofMillis(100);
    private static final int NOBODY = -1;

    private final Founding founding;
    private final List<PeerId> ids;
    private final Devnet devnet;
    private final List<PrintStream> logs = new ArrayList<>();
    private volatile int away = NOBODY;
    private @Nullable Process process;

    SoakNodes(Path folder, int nodes, int neighbours, int seconds) {
        this.founding = Founding.drawn(nodes);
        this.ids = founding.members();
        this.devnet = Devnet.foundWith(
                folder, founding, String.format(Locale.ROOT, SETTINGS, neighbours, Math.clamp(seconds / 20, 1, 60)));
    }

    /** @param progress is told the number of each node that is about to start */
    void start(IntConsumer progress) throws IOException {
        for (NodeFolder folder : devnet.folders()) {
            logs.add(new PrintStream(folder.root() + ".log", StandardCharsets.UTF_8));
        }
        devnet.start(
                node -> {
                    progress.accept(node);
                    return logs.get(node);
                },
                null,
                HostClock.system());
    }

    List<PeerId> ids() {
        return ids;
    }

    long grantMicros() {
        return founding.grantMicros();
    }

    NodeFolder folder(int node) {
        return devnet.folders().get(node);
    }

    /** Empty while the node is out of this process. */
    Optional<RunningNode> here(int node) {
        return node == away ? Optional.empty() : Optional.of(devnet.node(node));
    }

    /** Empty if the node does not answer, wherever it is. */
    Optional<JsonNode> ask(int node, Request request) {
        try {
            return Optional.of(DeskClient.ask(folder(node).machineSocket(), request));
        } catch (IOException | RentException noAnswer) {
            return Optional.empty();
        }
    }

    /** Those in this process to whom a node is connected, in their order. Of a node that is away, they say so themselves. */
    List<Integer> neighbours(int node) {
        List<PeerId> own = connected(node);
        boolean isAway = node == away;
        return IntStream.range(0, ids.size())
                .filter(other -> other != away
                        && (isAway ? connected(other).contains(ids.get(node)) : own.contains(ids.get(other))))
                .boxed()
                .toList();
    }

    private List<PeerId> connected(int node) {
        try {
            return here(node).stream()
                    .flatMap(running -> running.meshStatus().peers().stream())
                    .filter(MeshStatus.Peer::connected)
                    .map(MeshStatus.Peer::peer)
                    .toList();
        } catch (NodeRefusedException justStopped) {
            return List.of();
        }
    }

    /** Whether this computer keeps up: the steward, which has the most neighbours, answers at once, and few inputs wait anywhere. */
    boolean areCalm() {
        long began = System.nanoTime();
        var unused = connected(away == 0 ? 1 : 0);
        return System.nanoTime() - began < CALM.toNanos()
                && IntStream.range(0, ids.size())
                                .mapToObj(this::here)
                                .flatMap(Optional::stream)
                                .filter(node -> node.peer().waitingInputs() > 0)
                                .count()
                        <= ids.size() / 10;
    }

    /** Stops a node in order, and starts it with {@code omerta node start}. */
    void moveOut(int node, Patience patience) throws IOException, InterruptedException, StepFailedException {
        stop(node);
        // It lives too briefly for the optimising compiler to pay.
        Process own = DetachedStart.spawn(folder(node), null, "-XX:TieredStopAtLevel=1");
        process = own;
        patience.await(
                Devnet.name(node) + " is ready in its own process",
                () -> !own.isAlive()
                        || ask(node, new NodeRequests.Status())
                                .filter(status -> status.path("ready").asBoolean())
                                .isPresent());
        requireAlive(own);
    }

    void stop(int node) {
        away = node;
        requireNoFailure(node);
        devnet.stop(node);
        devnet.introduce(node, node == 0 ? 1 : 0);
    }

    /** Sends SIGKILL to the node that has moved out. */
    void kill() {
        if (process != null) {
            requireAlive(process);
        }
        endProcess();
    }

    private void requireAlive(Process own) {
        if (!own.isAlive()) {
            throw new NodeFailedException(
                    away,
                    "has ended by itself with status " + own.exitValue() + "; see " + DetachedStart.log(folder(away)),
                    own.exitValue() == CliExit.TRY_AGAIN.code());
        }
    }

    private void endProcess() {
        if (process != null) {
            var unused = process.destroyForcibly().onExit().join();
            process = null;
        }
    }

    void bringBack(int node) {
        try {
            devnet.restart(node, logs.get(node), HostClock.system());
        } catch (NodeRefusedException | IllegalStateException e) {
            throw new NodeFailedException(node, "does not start again", e);
        }
        away = NOBODY;
    }

    /** @throws NodeFailedException if a node has ended by itself in this process */
    void requireNoFailure(int node) {
        try {
            devnet.node(node).throwIfFailed();
        } catch (NodeRefusedException | IllegalStateException e) {
            throw new NodeFailedException(node, "has ended by itself", e);
        }
    }

    @Override
    public void close() {
        endProcess();
        devnet.close();
        logs.forEach(PrintStream::close);
    }
}
