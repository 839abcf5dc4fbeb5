package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.ChainGap;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.PeerView;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node in a process of its own writes block after block, is copied at a random moment, killed at a later one, and put back from
 * the copy. A build tries one such history; {@code -Domerta.restores=10} tries so many.
 */
class RestoredProcessTest {
    private static final int HISTORIES = Integer.getInteger("omerta.restores", 1);
    private static final int AT_ONCE = 5;
    private static final int BLOCKS_MAX = 20;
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

        /** The last block that a witness was told of, once that is high enough. */
        Checkpoint awaitBlock(RunningNode witness, PeerId node, long height) throws Exception {
            long until = System.nanoTime() + PATIENCE_NANOS;
            while (witness.look(peer -> peer.knows(node)) < height) {
                keepUp(until);
            }
            return seen(witness, node);
        }

        /** Waits until it acts; false if it does so after a gap, because its last block went down with the disk. */
        boolean awaitWhole() throws Exception {
            long until = System.nanoTime() + PATIENCE_NANOS;
            while (!Files.readString(log).matches("(?s).*(the chain is whole|continues after a gap).*")) {
                keepUp(until);
            }
            return Files.readString(log).contains("the chain is whole");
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

    private static Checkpoint seen(RunningNode witness, PeerId of) {
        return witness.look(
                peer -> peer.knowledge().view(of).map(PeerView::checkpoint).orElseThrow());
    }

    private static NodeFolder copied(NodeFolder from, Way way, Path to) throws Exception {
        NodeFolder copy = new NodeFolder(to);
        if (way == Way.BACKUP) {
            Path file = to.resolveSibling(to.getFileName() + ".backup");
            NodeBackup.write(from, file, null, null);
            NodeBackup.restore(file, copy, List.of(), null, null, null);
        } else {
            try (Stream<Path> files = Files.list(from.root())) {
                Files.createDirectory(to);
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.copy(file, to.resolve(file.getFileName()));
                }
            }
        }
        return copy;
    }

    @Test
    void whatOthersHaveSeenIsNeverContradictedByANodeThatWasPutBack() throws Exception {
        Queue<Integer> back = new ConcurrentLinkedQueue<>();
        ExecutorService rooms = Executors.newFixedThreadPool(AT_ONCE); // they wait most of the time
        try {
            List<Future<?>> histories = new ArrayList<>();
            for (int i = 1; i <= HISTORIES; i++) {
                int seed = i;
                histories.add(rooms.submit(() -> {
                    Path room = Files.createDirectory(temporary.resolve("history-" + seed));
                    return live(new SplittableRandom(seed), room) && back.add(seed);
                }));
            }
            for (Future<?> history : histories) {
                history.get();
            }
        } finally {
            rooms.shutdownNow();
        }
        if (HISTORIES > 1) {
            System.out.println(
                    back.size() + " of " + HISTORIES + " got all their blocks back; the others went on after a gap");
        }
    }

    private static boolean live(SplittableRandom random, Path room) throws Exception {
        NodeFolder folder = TestNodes.made(room.resolve("node"), "200 ms");
        PeerId node = folder.identity(null, new SecureRandom()).peerId();
        try (RunningNode one = TestNodes.start(TestNodes.made(room.resolve("one"), "0"));
                RunningNode other = TestNodes.start(TestNodes.made(room.resolve("other"), "0"))) {
            folder.introduce(List.of(TestNodes.address(one), TestNodes.address(other)));
            Service original = new Service(folder, room.resolve("log"));
            long copiedAt = 1 + random.nextInt(BLOCKS_MAX);
            original.awaitBlock(one, node, copiedAt);
            Way way = Way.values()[random.nextInt(Way.values().length)];
            NodeFolder copy = copied(folder, way, room.resolve("copy"));
            original.awaitBlock(one, node, copiedAt + random.nextInt(BLOCKS_MAX));
            original.kill();

            Service restored = new Service(copy, room.resolve("log-of-the-copy"));
            if (!restored.awaitWhole()) {
                restored.awaitBlock(one, node, ChainGap.SKIPPED);
                restored.kill();
                assertEquals(0, one.peer().book().proofs() + other.peer().book().proofs(), way + " at " + copiedAt);
                return false;
            }
            Checkpoint before = seen(one, node); // what the original had sent may have arrived after its end
            Checkpoint after = restored.awaitBlock(one, node, before.height() + 1);
            restored.kill();
            assertEquals(0, one.peer().book().proofs() + other.peer().book().proofs(), way + " at " + copiedAt);
            try (RunningNode again = TestNodes.start(copy)) {
                assertTrue(again.look(Peer::chain).contains(before), way + " lost " + before);
                assertTrue(again.look(Peer::chain).contains(after), way + " lost " + after);
            }
            return true;
        }
    }
}
