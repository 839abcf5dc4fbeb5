package io.omerta.protocol.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.journal.EntryCodec;
import io.omerta.protocol.money.journal.JournalEntry;
import io.omerta.protocol.money.journal.LedgerEntry;
import io.omerta.protocol.money.journal.SignatureEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class V2SnapshotTest {
    private static List<byte[]> without(Class<? extends JournalEntry> kind, List<byte[]> checkpoint) {
        return PeerJournal.split(checkpoint).money().stream()
                .filter(entry -> !kind.isInstance(EntryCodec.decode(entry).orElseThrow()))
                .map(PeerJournal.Part.MONEY::entry)
                .toList();
    }

    @Test
    void onlyTheWholeCheckpointPassesWhileThePeerGoesOn() {
        PeerMesh mesh = MoneyOfPeersTest.mesh();
        mesh.runSeconds(600);
        JournalThinningTest.rent(mesh, 0);
        mesh.runSeconds(4_000);
        JournalThinningTest.rent(mesh, 1);
        mesh.runSeconds(120);
        PeerNode provider = mesh.nodes.get(JournalThinningTest.PROVIDER);
        List<byte[]> checkpoint = new ArrayList<>();
        V2Snapshot snapshot = V2Snapshot.take(provider.peer, checkpoint::addAll);
        mesh.runSeconds(120);

        assertEquals(Optional.empty(), snapshot.differenceFrom(provider.setup(), checkpoint));
        String balance = snapshot.differenceFrom(provider.setup(), without(LedgerEntry.Received.class, checkpoint))
                .orElseThrow();
        assertTrue(balance.matches("account \\w{16} would have .* instead of .*"), balance);
        String receipt = snapshot.differenceFrom(provider.setup(), without(SignatureEntry.Kept.class, checkpoint))
                .orElseThrow();
        assertTrue(receipt.matches("the receipt for lock \\w{16} would be lost"), receipt);
    }
}
