package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What a node holds that a peer has signed, for a peer that may have lost it. */
public final class SignedByPeer {
    /** Room is left for the account's last locks, within the 200 statements and 256 KiB of an answer. */
    private static final int STATEMENTS_MAX = 190;

    private static final int BYTES_MAX = 200 << 10;
    private static final int WAITING_MAX = 8;

    private SignedByPeer() {}

    /** The newest of the peer's locks, closings and signatures as a witness. Its last lock is always among them. */
    public static List<byte[]> statements(LedgerView ledger, PeerId peer) {
        ArrayDeque<ByteString> newest = new ArrayDeque<>();
        for (Held on : ledger.held().all()) {
            if (on.lock.account().equals(peer) || isWitnessedBy(ledger, on, peer)) {
                newest.add(on.bytes());
            }
            if (on.lock.provider().equals(peer)) {
                on.claims().stream().filter(Held.Shown::isLast).forEach(closing -> newest.add(closing.bytes()));
            }
            while (newest.size() > STATEMENTS_MAX) {
                newest.remove();
            }
        }
        for (long bytes = newest.stream().mapToLong(ByteString::length).sum(); bytes > BYTES_MAX; ) {
            bytes -= newest.remove().length();
        }
        return Stream.concat(newest.stream(), lastLocks(ledger, peer))
                .distinct()
                .map(ByteString::toByteArray)
                .toList();
    }

    /** A lock that waits outside this ledger convicts its account as well as one inside. */
    private static Stream<ByteString> lastLocks(LedgerView ledger, PeerId peer) {
        List<Statement> waiting = ledger.waiting().locks().stream()
                .filter(signed -> signed.lock().account().equals(peer))
                .toList();
        Set<Hash> followed = new TreeSet<>();
        waiting.forEach(signed -> Optional.ofNullable(signed.lock().before()).ifPresent(followed::add));
        return Stream.concat(
                ledger.books().lastLock(peer).map(last -> ledger.held(last.id())).map(Held::bytes).stream(),
                waiting.stream()
                        .filter(signed -> !followed.contains(signed.lockId()))
                        .sorted(Comparator.comparingLong(
                                signed -> -signed.lock().startSeconds()))
                        .limit(WAITING_MAX)
                        .map(Statement::bytes));
    }

    private static boolean isWitnessedBy(LedgerView ledger, Held on, PeerId peer) {
        Hash before = on.lock.before();
        return before != null
                && ledger.books()
                        .lock(before)
                        .filter(last -> last.witnesses().contains(peer))
                        .isPresent()
                && ledger.reader()
                        .parse(on.statement())
                        .filter(statement -> StatementReader.signers(statement).contains(peer))
                        .isPresent();
    }
}
