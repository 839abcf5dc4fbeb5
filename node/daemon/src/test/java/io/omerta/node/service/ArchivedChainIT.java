package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.peer.PaymentHistory;
import io.omerta.node.service.JournalClub.Member;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainGap;
import io.omerta.protocol.peer.V2Reserve;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.steward.Payout;
import io.omerta.protocol.steward.SupplyBlocks;
import io.omerta.protocol.supply.SupplyPolicy;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever needs a node's old blocks gets the same answers after they are archived. */
class ArchivedChainIT {
    @TempDir
    private Path temporary;

    private JournalClub club;
    private Member node;
    private Member neighbour;

    @BeforeEach
    void start() throws IOException {
        club = new JournalClub(temporary, 2, 1, 1_000);
        club.members.forEach(Member::start);
        node = club.members.get(0);
        neighbour = club.members.get(1);
        club.pass(Duration.ofMinutes(30));
    }

    @AfterEach
    void stop() throws IOException {
        node.stop();
        neighbour.stop();
    }

    static Struct routine(int number) {
        return Struct.of(StructShape.of("AUDIT_RECORD", "answered"), new Value.Int(number));
    }

    private void record(Struct body) {
        node.take(new SessionCommand.Record(body).toInput());
    }

    private void recordRoutine(int blocks) {
        IntStream.range(0, blocks).forEach(i -> record(routine(i)));
    }

    private void compactAndRestart() throws IOException {
        Chain before = node.peer.chain();
        List<Block> blocks = before.history().toList();
        node.sync();
        try (Compaction compaction = Compaction.begin(node.journal.draft(step -> {}), node.peer, false)) {
            compaction.finish(node.setup, () -> false);
        }
        node.stop();
        node.start();

        Chain after = node.peer.chain();
        assertEquals(before, after);
        assertEquals(before.beforeGap(), after.beforeGap());
        assertEquals(blocks, after.history().toList());
        Chain loaded = after.loaded(node.setup.identity().hasher());
        assertEquals(after.firstHeight(), loaded.linkedHeight());
        for (long height = after.firstHeight(); height <= after.height(); height++) {
            assertEquals(loaded.hashAt(height), after.hashAt(height));
        }
    }

    private void restartNeighbour() throws IOException {
        neighbour.stop();
        neighbour.start();
        club.pass(Duration.ofMinutes(30));
    }

    @Test
    void aNeighbourFetchesTheWholeChain() throws IOException {
        recordRoutine(1_200);
        compactAndRestart();
        restartNeighbour();

        assertEquals(Optional.of(node.peer.chain()), neighbour.peer.chainOf(node.id));
        assertTrue(node.peer.chain().heldFrom(0).size() < 10);
    }

    @Test
    void aNodeWithALostFileServesWhatItHasAndIsPaid() throws IOException {
        recordRoutine(600);
        compactAndRestart();
        Files.delete(node.folder.resolve("archive/000000000256"));
        restartNeighbour();
        neighbour.pay(node, JournalClub.CREDIT);
        club.pass(Duration.ofHours(2));

        assertEquals(255, neighbour.peer.knows(node.id));
        assertEquals(
                1_001 * JournalClub.CREDIT,
                node.peer.money().orElseThrow().counted().freeMicros(node.id));
    }

    @Test
    void aStewardKeepsItsReserveAndPayouts() throws IOException {
        record(SupplyBlocks.reserve(100 * JournalClub.CREDIT, SupplyPolicy.DEFAULT));
        record(SupplyBlocks.admitted(neighbour.id));
        record(SupplyBlocks.transfer(neighbour.id, JournalClub.CREDIT, Hash.ofWords(1, 2, 3, 4)));
        recordRoutine(20);
        compactAndRestart();
        club.pass(Duration.ofMinutes(10));
        node.pay(neighbour, JournalClub.CREDIT);
        club.pass(Duration.ofHours(3));
        List<Payout> payouts = V2Reserve.of(node.peer).payouts();
        recordRoutine(20);
        compactAndRestart();

        assertEquals(payouts, V2Reserve.of(node.peer).payouts());
        assertEquals(99 * JournalClub.CREDIT, V2Reserve.of(node.peer).reserveMicros());
        assertEquals(List.of(neighbour.id), V2Reserve.of(node.peer).admitted());
    }

    @Test
    void theTotalsReadTheArchiveOnce() throws IOException {
        node.pay(neighbour, JournalClub.CREDIT);
        club.pass(Duration.ofHours(3));
        recordRoutine(20);
        compactAndRestart();
        club.pass(Duration.ofMinutes(30));
        PaymentHistory history = new PaymentHistory();
        assertEquals(JournalClub.CREDIT, history.of(node.peer.chain()).spentMicros());
        neighbour.pay(node, 2 * JournalClub.CREDIT);
        club.pass(Duration.ofMinutes(10));

        node.archiveReads = 0;
        PaymentHistory.Totals totals = history.of(node.peer.chain());
        assertEquals(0, node.archiveReads);
        assertEquals(2 * JournalClub.CREDIT, totals.earnedMicros());
        assertEquals(new PaymentHistory().of(node.peer.chain()), totals);
    }

    @Test
    void aJournalOfSeveralBatchesIsArchived() throws IOException {
        Struct large = Struct.of(StructShape.of("AUDIT_RECORD", "answered"), ByteString.of(new byte[60_000]));
        IntStream.range(0, 170).forEach(i -> record(large));
        compactAndRestart();

        assertTrue(node.journal.bytes() < 100_000);
    }

    @Test
    void drawnChainsWithGapsAndOpenRentalsStayTheSame() throws IOException {
        Random random = new Random(1);
        for (int step = 0; step < 60; step++) {
            switch (random.nextInt(6)) {
                case 0 -> record(ChainGap.after(node.peer.chain(), null).toBody());
                case 1 -> neighbour.rent(node, Duration.ofMinutes(5));
                case 2 -> node.rent(neighbour, Duration.ofMinutes(5));
                case 3 -> recordRoutine(random.nextInt(40));
                default -> compactAndRestart();
            }
            club.pass(Duration.ofSeconds(40));
        }
        assertTrue(node.peer.chain().heldFrom(0).size()
                < node.peer.chain().history().count() / 2);
    }
}
