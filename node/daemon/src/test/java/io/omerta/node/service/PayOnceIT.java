package io.omerta.node.service;

import static io.omerta.node.service.V3Network.GRANT_MICROS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.database.DiskStore;
import io.omerta.node.database.StoreFolders;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.wire.Hash;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A script repeats {@code pay --id} at a node that has forgotten the first payment. */
@Timeout(120)
class PayOnceIT {
    private static final long CREDIT = 1_000_000;

    private enum Loss {
        BACKUP,
        HISTORY,
        ALL_BUT_THE_KEY
    }

    @TempDir
    Path root;

    private V3Network net;
    private RunningNode ann;
    private RunningNode bob;

    @BeforeEach
    void found() throws Exception {
        net = new V3Network(root);
        ann = net.create("ann");
        bob = net.admitted("bob");
    }

    @AfterEach
    void stop() {
        net.close();
    }

    private JsonNode pay(String credits, String id) {
        return net.ask(bob, "pay", "peer", ann.peerId().toHex(), "amount", credits, "id", id);
    }

    private Path backUp() {
        Path file = root.resolve("bob.backup");
        NodeBackup.write(net.folder("bob"), file, null, null);
        return file;
    }

    /** The last payment follows all others on the payer's chain, so none of them can count later. */
    private void assertHasPaid(long credits) throws Exception {
        TestNodes.await(() -> V3Network.digest(ann).equals(V3Network.digest(bob)));
        Hash last = bob.ledger().pay(ann.peerId(), 1);
        for (RunningNode each : List.of(ann, bob)) {
            TestNodes.await(() ->
                    each.ledger().read(own -> own.node().history().ledger().counts(last)));
            assertEquals(GRANT_MICROS + credits * CREDIT + 1, net.balanceMicros(each, ann.peerId()));
        }
        MovingNetwork.check(ann, root.resolve("export.json"));
    }

    @ParameterizedTest
    @EnumSource
    void theFetchedHistoryTellsTheId(Loss loss) throws Exception {
        Path backup = backUp();
        String first = pay("25", "invoice-7").path("statement").asText();
        net.awaitBalance(ann, ann.peerId(), GRANT_MICROS + 25 * CREDIT);
        net.stop(bob);
        NodeFolder folder = net.folder(loss == Loss.HISTORY ? "bob" : "bob again");
        switch (loss) {
            case BACKUP -> NodeBackup.restore(backup, folder, List.of(), null, null, null);
            case HISTORY -> StoreFolders.remove(DiskStore.folderIn(folder.root()));
            case ALL_BUT_THE_KEY -> {
                Path keys = Files.createDirectory(root.resolve("keys"));
                Files.copy(net.folder("bob").root().resolve("identity.key"), keys.resolve("identity.key"));
                NodeBackup.restore(
                        keys, folder, List.of(), InviteLink.parse(net.invite(ann), Instant.now()), null, null);
                TestNodes.configure(folder);
            }
        }
        bob = net.start(folder.root().getFileName().toString());
        net.awaitBalance(bob, ann.peerId(), GRANT_MICROS + 25 * CREDIT);

        JsonNode answer = pay("25", "invoice-7");

        assertTrue(answer.path("paid_before").asBoolean(), answer::toString);
        assertEquals(first, answer.path("statement").asText());
        assertTrue(assertThrows(NodeRefusedException.class, () -> pay("26", "invoice-7"))
                .getMessage()
                .contains("an id of its own"));
        assertHasPaid(25);
    }

    /** With another payment before it, the second one is no rival of the first. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void twoPaymentsWithOneIdCountOnce(boolean paysOtherBefore, boolean paysOtherAfter) throws Exception {
        Path backup = backUp();
        if (paysOtherBefore) {
            pay("2", "other");
        }
        pay("25", "invoice-7");
        net.awaitBalance(ann, ann.peerId(), GRANT_MICROS + (paysOtherBefore ? 27 : 25) * CREDIT);
        net.stop(bob);
        net.stop(ann);
        NodeBackup.restore(backup, net.folder("bob again"), List.of(), null, null, null);
        bob = net.start("bob again");
        if (paysOtherAfter) {
            pay("2", "other");
        }

        assertFalse(pay("25", "invoice-7").path("paid_before").asBoolean());

        ann = net.start("ann");
        assertHasPaid(paysOtherBefore || paysOtherAfter ? 27 : 25);
        JsonNode answer = pay("25", "invoice-7");
        assertTrue(answer.path("paid_before").asBoolean(), answer::toString);
        assertEquals("paid", answer.path("state").asText());
    }
}
