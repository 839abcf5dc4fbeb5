package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.folder.NodeFolder;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node in a process of its own pays again and again, is copied at a random moment, killed at a later one, and put back from
 * the copy. A build tries two such histories; {@code -Domerta.restores=10} tries so many.
 */
class RestoredProcessTest {
    private static final int HISTORIES = Integer.getInteger("omerta.restores", 2);
    private static final int AT_ONCE = 5;
    private static final int PAYMENTS_MAX = 20;
    private static final long PATIENCE_NANOS = 300_000_000_000L;

    @TempDir
    Path temporary;

    /** How a copy comes about. */
    private enum Way {
        BACKUP,
        FOLDER
    }

    /** Starts a node again whenever it asks for that. */
    private static final class Service {
        private final NodeFolder folder;
        private final Path log;
        private Process process;

        Service(NodeFolder folder, Path log) throws IOException {
            this.folder = folder;
            this.log = log;
            this.process = NodeProcess.start(folder, log);
        }

        /** Waits until a member counts so many of its payments, and returns them. */
        List<Hash> awaitPayments(RunningNode member, PeerId node, long count) throws Exception {
            long until = System.nanoTime() + PATIENCE_NANOS;
            while (payments(member, node).size() < count) {
                keepUp(until);
            }
            return payments(member, node);
        }

        private void keepUp(long until) throws Exception {
            if (!process.isAlive() && process.exitValue() == NodeProcess.TRY_AGAIN) {
                process = NodeProcess.start(folder, log);
            }
            assertTrue(process.isAlive() && System.nanoTime() < until, Files.readString(log));
            Thread.sleep(20);
        }

        void kill() throws InterruptedException {
            process.destroyForcibly().waitFor();
        }
    }

    private static List<Hash> payments(RunningNode at, PeerId of) {
        return at.ledger()
                .read(own -> own.node().history().ledger().chain(of, Long.MAX_VALUE).stream()
                        .map(item -> item.entry().origin().id())
                        .toList());
    }

    private static NodeFolder copied(NodeFolder from, Way way, Path to) throws Exception {
        NodeFolder copy = new NodeFolder(to);
        if (way == Way.BACKUP) {
            Path file = to.resolveSibling(to.getFileName() + ".backup");
            NodeBackup.write(from, file, null, null);
            NodeBackup.restore(file, copy, List.of(), null, null, null);
        } else {
            try (Stream<Path> files = Files.walk(from.root())) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path copied = to.resolve(from.root().relativize(file));
                    Files.createDirectories(copied.getParent());
                    Files.copy(file, copied, StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
        return copy;
    }

    @Test
    @Timeout(900)
    void paymentsThatOthersHaveSeenCountOnceAfterANodeWasPutBack() throws Exception {
        ExecutorService rooms = Executors.newFixedThreadPool(AT_ONCE); // they wait most of the time
        try {
            List<Future<?>> histories = new ArrayList<>();
            for (int i = 1; i <= HISTORIES; i++) {
                int seed = i;
                histories.add(rooms.submit(() -> {
                    Path room = Files.createDirectory(temporary.resolve("history-" + seed));
                    live(new SplittableRandom(seed), Way.values()[seed % 2], room);
                    return null;
                }));
            }
            for (Future<?> history : histories) {
                history.get();
            }
        } finally {
            rooms.shutdownNow();
        }
    }

    private static void live(SplittableRandom random, Way way, Path room) throws Exception {
        try (V3Network net = new V3Network(room)) {
            RunningNode steward = net.create("steward");
            RunningNode member = net.admitted("node");
            PeerId node = member.peerId();
            net.stop(member);
            Service original = new Service(member.folder(), room.resolve("log"));
            long copiedAt = 1 + random.nextInt(PAYMENTS_MAX);
            original.awaitPayments(steward, node, copiedAt);
            NodeFolder copy = copied(member.folder(), way, room.resolve("copy"));
            long more = payments(steward, node).size() + 1L + random.nextInt(PAYMENTS_MAX);
            List<Hash> before = original.awaitPayments(steward, node, more);
            original.kill();

            Service restored = new Service(copy, room.resolve("log-of-the-copy"));
            restored.awaitPayments(steward, node, payments(steward, node).size() + 5L);
            restored.kill();
            RunningNode again = net.start("copy");
            for (RunningNode each : List.of(steward, again)) {
                TestNodes.await(() -> payments(each, node).containsAll(before));
                List<Hash> all = payments(each, node);
                assertEquals(all.size(), Set.copyOf(all).size(), way + " at " + copiedAt + " has paid something twice");
            }
        }
    }
}
