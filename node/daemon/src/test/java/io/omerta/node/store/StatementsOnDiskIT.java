package io.omerta.node.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.MoneyEffects;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.money.node.StatementMessages;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The heap of a node's money when each account has a four-hour session a day. {@code -Domerta.money.accounts=N} for more. */
@Isolated
class StatementsOnDiskIT {
    private static final int ACCOUNTS = Integer.getInteger("omerta.money.accounts", 220);
    private static final long BEGIN_SECONDS = 20_000L * MoneyTerms.DAY;
    private static final long GRACE_SECONDS = (long) MoneyTerms.GRACE_DAYS * MoneyTerms.DAY;

    private final SimulatedIdentities keys = new SimulatedIdentities(1);
    private final Hasher hasher = new Sha256Hasher();
    private final StatementReader reader = new StatementReader(hasher, keys.verifier());
    private final List<PeerId> peers =
            IntStream.range(0, ACCOUNTS).mapToObj(i -> keys.signer(i).peerId()).toList();
    private final Hash[] lastLocks = new Hash[ACCOUNTS];
    private long nowSeconds = BEGIN_SECONDS;
    private long sessions;

    private record Journalling(FileJournal journal) implements MoneyEffects {
        @Override
        public void send(PeerId to, Parcel payload) {}

        @Override
        public void append(byte[] entry) {
            journal.append(entry);
        }

        @Override
        public boolean keepsEntries() {
            return true;
        }
    }

    @Test
    void heapStopsGrowingOnceLocksExpireAndARestartNeedsNoMore(@TempDir Path folder) throws IOException {
        try (FileJournal journal = FileJournal.open(folder.resolve("journal"))) {
            MoneyNode node = start(folder, List.of());
            node.writeTo(new Journalling(journal));
            node.join(peers.get(0), 1_000 * nowSeconds);
            trade(node, 18);
            int locks = node.heldLocks();
            assertEquals(15.35 * ACCOUNTS, locks, 0.1 * ACCOUNTS);
            long steady = heapBytes();
            trade(node, 16);
            assertEquals(locks, node.heldLocks());
            long later = heapBytes();
            // Deposits take a few bytes for 44 days, and the cache of marks fills and empties.
            assertTrue(later - steady < 100L * locks, "grew by " + (later - steady));

            List<byte[]> entries = journal.readAll();
            long beforeRestart = heapBytes();
            assertTrue(beforeRestart - later < journal.bytes() / 10, "the journal stays on disk");
            MoneyNode restarted = start(folder, entries);
            long perLock = (heapBytes() - beforeRestart) / locks;
            System.out.printf(
                    Locale.ROOT,
                    "%d locks, %d bytes of heap each; growth %d bytes; %d journal entries of %d bytes%n",
                    locks,
                    perLock,
                    later - steady,
                    entries.size(),
                    journal.bytes());
            assertEquals(node.books().lockCount(), restarted.books().lockCount());
            assertTrue(perLock <= 1_000, perLock + " bytes for each lock");

            MoneyNode compacted = start(folder, restarted.lazyCheckpoint());
            assertArrayEquals(
                    restarted.signedBy(peers.get(7)).toArray(),
                    compacted.signedBy(peers.get(7)).toArray());
            for (PeerId account : peers) {
                assertEquals(
                        node.books().firm().freeMicros(account),
                        compacted.books().firm().freeMicros(account));
            }
        }
    }

    private MoneyNode start(Path folder, List<byte[]> journal) {
        Map<PeerId, Long> grants = new TreeMap<>();
        peers.forEach(peer -> grants.put(peer, 100_000_000L));
        MoneyNode node = new MoneyNode(
                new NodeIdentity(keys.signer(ACCOUNTS), hasher, keys.verifier(), ByteString.of(new byte[] {1})),
                new MoneySetup(MoneyTerms.of(grants).withGrace(GRACE_SECONDS, 0), new TreeMap<>(), 0, 1_000_000)
                        .withFromMillis(1_000 * BEGIN_SECONDS)
                        .withStorage(FileStatementStore.in(folder)),
                MoneyObserver.none());
        node.start(journal, 1_000 * nowSeconds);
        return node;
    }

    private void trade(MoneyNode node, int days) {
        for (long until = nowSeconds + (long) days * MoneyTerms.DAY; nowSeconds < until; ) {
            nowSeconds += 240;
            node.tick(1_000 * nowSeconds);
            for (; sessions * MoneyTerms.DAY < (nowSeconds - BEGIN_SECONDS) * ACCOUNTS; sessions++) {
                node.receive(
                        peers.get(0),
                        StatementMessages.telling(1_000 * nowSeconds, session((int) (sessions % ACCOUNTS))),
                        1_000 * nowSeconds);
            }
        }
    }

    /** A lock with five witnesses, four receipts and a closing. */
    private List<Struct> session(int account) {
        int provider = (account + 1) % ACCOUNTS;
        StatementWriter owner = new StatementWriter(keys.signer(account), hasher);
        Struct lock = owner.lock(
                lastLocks[account],
                peers.get(provider),
                5_000_000,
                1_000_000,
                nowSeconds,
                nowSeconds + 5 * MoneyTerms.HOUR + GRACE_SECONDS,
                peers.subList(0, 5),
                nowSeconds + 2 * MoneyTerms.DAY,
                List.of(),
                Hash.ofWords(0, 0, 0, 1));
        Hash id = reader.id(lock);
        lastLocks[account] = id;
        List<Struct> witnessed = IntStream.range(0, 4)
                .mapToObj(witness -> new StatementWriter(keys.signer(witness), hasher).witnessed(id))
                .toList();
        List<Struct> all = new ArrayList<>(List.of(owner.signed(lock, witnessed)));
        IntStream.rangeClosed(1, 4).forEach(hour -> all.add(owner.receipt(id, hour * 1_000_000L)));
        all.add(new StatementWriter(keys.signer(provider), hasher).closing(id, 4_000_000, all.get(4)));
        return all;
    }

    /** The serial collector leaves some garbage in place except in every fourth full collection. */
    private static long heapBytes() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            System.gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return least;
    }
}
