package io.omerta.node.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.omerta.node.database.DiskStore;
import io.omerta.node.folder.FolderOrigin;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.SetClock;
import io.omerta.node.service.RunningNode;
import io.omerta.node.service.TestNodes;
import io.omerta.node.store.SyncedMark;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.v3.store.Codec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node writes nothing while only time passes. */
@Timeout(120)
class IdleNodeIT {
    @TempDir
    Path root;

    private static long commits(NodeFolder folder) throws IOException {
        return SyncedMark.read(DiskStore.markIn(folder.root()));
    }

    /** An input that changes nothing, after some time. */
    private static void idle(RunningNode node, SetClock clock, Duration time) {
        clock.skip(time);
        node.ledger().order(new LedgerCommand.Abstain(Set.of()));
    }

    private static long hoursOnline(NodeFolder folder) {
        try (DiskStore store = DiskStore.read(folder.root())) {
            return store.summary("trust.online", Codec.LONG, Codec.LONG).entrySet().stream()
                            .mapToLong(span -> span.getValue() - span.getKey())
                            .sum()
                    / 3_600;
        }
    }

    @Test
    void theTimeOnlineIsWrittenOnceADayAndAtAStop() throws Exception {
        NodeFolder folder = TestNodes.steward(root.resolve("ann"));
        SetClock clock = new SetClock();
        try (RunningNode node = TestNodes.start(folder, clock)) {
            idle(node, clock, Duration.ofHours(1));
            long before = commits(folder);
            for (int hour = 0; hour < 20; hour++) {
                idle(node, clock, Duration.ofHours(1));
            }
            assertEquals(before, commits(folder));

            idle(node, clock, Duration.ofHours(5));
            assertEquals(26, hoursOnline(folder));
            idle(node, clock, Duration.ofHours(2));
        }
        assertEquals(28, hoursOnline(folder));
    }

    @Test
    void theOriginIsRenewedOnlyAfterAChangeAndMemoryIsFreedOnceAtRest() throws IOException {
        NodeFolder folder = TestNodes.made(root.resolve("ann"));
        Path origin = folder.root().resolve(FolderOrigin.FILE);
        FileTime longAgo = FileTime.fromMillis(1_000_000);
        AtomicInteger freed = new AtomicInteger();
        IdleWatch watch = new IdleWatch(folder, freed::incrementAndGet);
        watch.step();

        for (Path changed : new Path[] {folder.journal(), DiskStore.markIn(folder.root())}) {
            Files.setLastModifiedTime(origin, longAgo);
            for (int minute = 0; minute < 3; minute++) {
                watch.step();
            }
            assertEquals(longAgo, Files.getLastModifiedTime(origin));
            assertEquals(1, freed.getAndSet(0));

            Files.createFile(changed);
            watch.step();
            assertNotEquals(longAgo, Files.getLastModifiedTime(origin));
            assertFalse(folder.origin().isCopy());
            assertEquals(0, freed.get());
        }
    }
}
