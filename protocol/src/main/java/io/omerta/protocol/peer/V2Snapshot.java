package io.omerta.protocol.peer;

import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.ledger.SignatureSnapshot;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A running peer's accounts and own signatures at one moment, against which its checkpoint is verified before it replaces anything. */
public final class V2Snapshot {
    private record Account(long confirmedMicros, long firmMicros, long pendingMicros, Optional<Hash> lastLock) {
        static final Account EMPTY = new Account(0, 0, 0, Optional.empty());

        static Account of(Books books, Map<PeerId, Long> pending, PeerId owner) {
            return new Account(
                    books.own().freeMicros(owner),
                    books.firm().freeMicros(owner),
                    pending.getOrDefault(owner, 0L),
                    books.lastCounted(owner));
        }

        @Override
        public String toString() {
            return confirmedMicros + " micro-credits (" + firmMicros + " firm, " + pendingMicros + " pending)"
                    + lastLock.map(lock -> " after lock " + lock.toHex().substring(0, 16))
                            .orElse("");
        }
    }

    private final Map<PeerId, Account> accounts = new TreeMap<>();
    private final SignatureSnapshot signatures;
    private final long settledSeconds;

    private V2Snapshot(Books books, SignatureSnapshot signatures) {
        Map<PeerId, Long> pending = books.pendingMicros();
        Stream.concat(books.accounts(), books.terms().grantsMicros().keySet().stream())
                .toList()
                .forEach(owner -> accounts.put(owner, Account.of(books, pending, owner)));
        this.signatures = signatures;
        this.settledSeconds = books.settledSeconds();
    }

    /**
     * Takes a snapshot between two inputs. The ledger's behaviour does not change.
     *
     * @param writer gets journal entries that replace all of the ledger's so far; they can be read only during the call
     */
    public static V2Snapshot take(Peer peer, Consumer<List<byte[]>> writer) {
        MoneyNode money = ProtocolV2.money(peer).orElseThrow();
        writer.accept(LazyEntries.map(money.snapshot(), PeerJournal.Part.MONEY::entry));
        return new V2Snapshot(money.books(), money.signatureSnapshot());
    }

    /** Replays the written entries into a second ledger, on any thread, and describes the first difference. */
    public Optional<String> differenceFrom(Peer.Setup setup, List<byte[]> written) {
        MoneyNode replayed = MoneyNode.of(setup.money().orElseThrow().open(setup.identity(), MoneyObserver.none()))
                .orElseThrow();
        replayed.replay(PeerJournal.split(written).money());
        Books books = replayed.books();
        books.advance(settledSeconds);
        Map<PeerId, Long> pending = books.pendingMicros();
        for (PeerId owner :
                Stream.concat(accounts.keySet().stream(), books.accounts()).toList()) {
            Account expected = accounts.getOrDefault(owner, Account.EMPTY);
            Account found = Account.of(books, pending, owner);
            if (!found.equals(expected)) {
                return Optional.of("account " + owner.toHex().substring(0, 16) + " would have " + found + " instead of "
                        + expected);
            }
        }
        return replayed.firstLostOf(signatures).map(item -> item + " would be lost");
    }
}
