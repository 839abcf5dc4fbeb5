package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.node.database.CrashPoints;
import io.omerta.node.database.StoreFolders;
import io.omerta.node.ops.NodeRefusedException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The {@link CrashScript} with a fault at each step. {@code -Domerta.faults.stride=5} takes each fifth. */
@Timeout(3_600)
class DiskFaultsOnV3IT {
    private static final int STRIDE = Integer.getInteger("omerta.faults.stride", 1);
    private static final int PAGE_BYTES = 4_096;

    private Path root;

    @BeforeEach
    void findFolder(@TempDir Path temporary) throws IOException {
        root = temporary.toRealPath();
    }

    private CrashPoints record() throws Exception {
        return CrashPoints.record(CrashScript.prepare(root), CrashScript.class, root.toString());
    }

    private void check(List<String> said) throws IOException {
        CrashScript.check(root, CrashScript.PAYMENTS, said);
    }

    @Test
    void everyStateAfterAKillOrAPowerFailure() throws Exception {
        int checked = record().checkStates(STRIDE, this::check);

        System.out.println(checked + " states");
        assertTrue(checked >= 100 / STRIDE);
    }

    @Test
    void aRealKillAtEachWrite() throws Exception {
        strike(CrashPoints.Fault.KILL);
    }

    @Test
    void noSpaceAtEachWrite() throws Exception {
        strike(CrashPoints.Fault.FULL_DISK);
    }

    private void strike(CrashPoints.Fault fault) throws Exception {
        int struck = record().checkFaults(fault, STRIDE, this::check);

        System.out.println(fault + ": " + struck + " runs");
        assertTrue(struck >= Math.max(1, 30 / STRIDE));
    }

    @Test
    void aSmallFileSystemThatFillsUp() throws Exception {
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=24m", "omerta-test", root.toString()) == 0,
                "a small disk needs the right to mount one");
        try {
            for (int pages = 0; pages < 6; pages++) {
                CrashScript.prepare(root);
                List<String> said = payUntilFull(pages);
                Files.delete(root.resolve("filler"));
                CrashScript.check(root, said.size(), said);
                StoreFolders.remove(root.resolve("ann"));
            }
        } finally {
            assertEquals(0, run("umount", "--lazy", root.toString()));
        }
    }

    private List<String> payUntilFull(int freePages) throws IOException {
        List<String> said = new CopyOnWriteArrayList<>();
        try (V3Network net = new V3Network(root)) {
            RunningNode ann = net.start("ann");
            try (OutputStream filler = Files.newOutputStream(root.resolve("filler"))) {
                while (root.toFile().getUsableSpace() > (long) freePages * PAGE_BYTES) {
                    filler.write(new byte[PAGE_BYTES]);
                }
            }
            NodeRefusedException end = assertThrows(
                    NodeRefusedException.class,
                    () -> CrashScript.whileRunning(ann, () -> {
                        for (int number = 1; number < 25; number++) {
                            CrashScript.pay(net, ann, number, said::add);
                        }
                    }));
            net.stop(ann);
            assertTrue(assertThrows(NodeRefusedException.class, () -> net.start("ann"))
                    .isPassing());
            said.add("ended " + (end.isPassing() ? "for now: " : "for good: ") + end.getMessage());
        }
        return said;
    }

    private static int run(String... command) throws Exception {
        return new ProcessBuilder(command).start().waitFor();
    }
}
