package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.omerta.node.config.NodeConfig;
import io.omerta.node.host.SetClock;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.ShrinkingJournal;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.peer.ReplayedPeer;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Folders of each release open with the same money, chain and open sessions before and after a compaction. */
@Timeout(180)
class CompactedFoldersIT {
    /** The amounts are those that the release itself showed. */
    @ParameterizedTest
    @CsvSource({
        "version1, session/node-1, 2027-01-01T00:00:00Z, ,",
        "version1, session/node-2, 2027-01-01T00:00:00Z, ,",
        "open-session, consumer, 2027-01-01T22:00:55Z, free_credits, 488.88",
        "steward, consumer, 2027-01-02T12:36:51Z, free_credits, 388.87",
        "steward, provider, 2027-01-02T12:36:51Z, incoming_credits, 27.53"
    })
    void aCompactionChangesNothing(
            String release, String name, Instant now, String field, String credits, @TempDir Path temporary)
            throws IOException {
        StoredFolders.unpack(release, temporary);
        NodeFolder folder = new NodeFolder(temporary.resolve(name));
        LivePeer.Self self = PeerSetup.self(folder, folder.identity(null, new SecureRandom()), NodeConfig.initial());
        long nowNanos = 1_000_000 * now.toEpochMilli();
        try (FileJournal file = FileJournal.open(folder.journal(), folder.synced())) {
            ShrinkingJournal journal = new ShrinkingJournal(file, 0, () -> Long.MAX_VALUE);
            Peer before = new ReplayedPeer(self.apart(), MoneyObserver.none(), nowNanos, journal.readAll()).peer();
            long bytes = journal.bytes();
            try (Compaction compaction = Compaction.begin(journal.draft(step -> {}), before, false)) {
                compaction.finish(self.apart(), () -> false);
            }
            assertNotEquals(bytes, journal.bytes());
            assertEquals(
                    state(before),
                    state(new ReplayedPeer(self.apart(), MoneyObserver.none(), nowNanos, journal.readAll()).peer()));
        }
        if (field != null) {
            try (RunningNode node =
                    StoredFolders.resume(folder, new SetClock().move(Duration.between(Instant.now(), now)))) {
                assertEquals(credits, new NodeMoney(node).wallet().path(field).asText());
            }
        }
    }

    private static List<Object> state(Peer peer) {
        Books books = ProtocolV2.money(peer).orElseThrow().books();
        Map<PeerId, List<Long>> balances = new TreeMap<>();
        Stream.concat(books.accounts(), books.terms().grantsMicros().keySet().stream())
                .forEach(
                        owner -> balances.put(owner, List.of(books.own().freeMicros(owner), peer.incomeMicros(owner))));
        assertFalse(balances.isEmpty());
        return List.of(balances, books.pendingMicros(), peer.fingerprint());
    }
}
