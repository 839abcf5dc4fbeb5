package io.omerta.node.service;

import io.omerta.node.peer.LivePeer;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Makes neighbours of those whom a node believes most. Money counts only while it hears some of them, and among the neighbours that
 * the mesh draws in a large network there may be none.
 */
final class Company implements AutoCloseable {
    private static final long FIRST_SECONDS = 3;
    private static final Duration PERIOD = Duration.ofSeconds(30);

    private final ScheduledExecutorService looking = new ScheduledThreadPoolExecutor(
            1,
            task -> {
                Thread thread = new Thread(task, "company");
                thread.setDaemon(true);
                return thread;
            },
            new ThreadPoolExecutor.DiscardPolicy());

    Company(LivePeer peer, UdpMesh mesh, Neighbours neighbours) {
        Runnable look = () -> {
            var unused = peer.look(known -> {
                List<PeerId> jurors = known.money().map(MoneyNode::jurors).orElse(List.of());
                jurors.stream().filter(juror -> !neighbours.areConnected(juror)).forEach(juror -> call(mesh, juror));
                return jurors;
            });
        };
        var unused = looking.scheduleWithFixedDelay(look, FIRST_SECONDS, PERIOD.toSeconds(), TimeUnit.SECONDS);
    }

    /** Whoever is asked something is looked for, and stays a neighbour. */
    private static void call(UdpMesh mesh, PeerId peer) {
        var unused = mesh.request(peer, new byte[0], PERIOD);
    }

    @Override
    public void close() {
        looking.shutdownNow();
    }
}
