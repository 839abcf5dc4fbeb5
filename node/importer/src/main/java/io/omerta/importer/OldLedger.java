package io.omerta.importer;

import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The ledger of protocol v2 as a journal has left it. A node that never ran v2 has one with the balances of its terms. */
final class OldLedger {
    private final NodeIdentity self;
    private final OldTerms terms;
    private final StatementReader reader;
    private final Books books;
    private final HeldStatements held;
    private final OwnLocks own;
    private final OldTrust trust = new OldTrust();

    /** What the books still lack of the balances of protocol v1. */
    private final Map<PeerId, Long> uncarriedMicros;

    private final Map<PeerId, Long> juryGainsMicros = new TreeMap<>();

    private long nowSeconds;

    OldLedger(NodeIdentity self, OldTerms terms) {
        this.self = self;
        this.terms = terms;
        this.reader = new StatementReader(self.hasher(), self.verifier());
        this.books = new Books(terms);
        this.held = new HeldStatements(self.peerId(), books, reader);
        this.own = new OwnLocks(self, books, held, reader);
        this.uncarriedMicros = new TreeMap<>(terms.carriedMicros());
    }

    /** The kinds that are not named here were about risks, witnesses' promises and when to ask the jury. */
    void replay(LedgerEntry entry) {
        long seconds = entry.seconds();
        nowSeconds = Math.max(nowSeconds, seconds);
        switch (entry.kind()) {
            case AWAKE -> books.online.begin(seconds);
            case ALIVE -> books.online.tick(seconds);
            case ASLEEP -> books.online.end(seconds);
            case HEARD -> held.hear(entry.statement(reader), seconds);
            case ANCESTOR -> held.hearAncestor(entry.statement(reader), seconds);
            case KEPT, CLOSED -> held.keep(entry.statement(reader));
            case OPENED -> open(entry);
            case ADOPTED -> adopt(entry);
            case CORRECTED -> correct(entry);
            case CARRIED, WAS_CARRIED -> carry(entry);
            case UNCOVERED ->
                Optional.ofNullable(books.lock(entry.lock())).ifPresent(lock -> books.bar(lock, entry.number()));
            case RESUMED -> resume(entry);
            case BEGUN -> own.begin(entry.statement(reader));
            case MISSING -> own.miss(entry.statement(reader));
            case RECALLED -> recall(entry);
            case RESTORED -> own.restored(entry.number());
            case RELEASED -> own.released(entry.flag());
            case BELIEVED -> trust.set(entry.peer(), Math.min(entry.number(), Base.MICROS_MAX), seconds);
            case DEALT -> trust.add(entry.peer(), entry.micros(), seconds);
            case NAMED -> trust.name(entry.peer());
            case EXCLUDED -> trust.convict(entry.peer());
            default -> {}
        }
    }

    /** A checkpoint opens accounts at time 0, a jury later. */
    private void open(LedgerEntry entry) {
        if (entry.seconds() > 0) {
            books.advance(entry.seconds());
        }
        books.open(entry.opening());
    }

    private void correct(LedgerEntry entry) {
        juryGainsMicros.merge(entry.peer(), entry.micros(), Long::sum);
        books.correct(entry.peer(), entry.micros(), entry.seconds());
    }

    private void adopt(LedgerEntry entry) {
        books.advance(entry.seconds() - 1);
        HeardLock lock = books.lock(entry.lock());
        if (lock != null) {
            books.adopt(lock, entry.number(), entry.numberAfterLock());
        }
    }

    /** A checkpoint only says how much of protocol v1's balances its openings include. */
    private void carry(LedgerEntry entry) {
        uncarriedMicros.merge(entry.peer(), -entry.micros(), Long::sum);
        if (entry.kind() == LedgerEntry.Kind.CARRIED) {
            books.correct(entry.peer(), entry.micros(), entry.seconds());
        }
    }

    private void resume(LedgerEntry entry) {
        books.resume(entry.seconds());
        if (entry.flag()) {
            books.prune(held::prune);
        }
    }

    /** Such an entry was written while the node was stopped, with whatever bytes a peer had sent. */
    private void recall(LedgerEntry entry) {
        books.online.end(books.settledSeconds());
        reader.parse(entry.bytes().toByteArray()).ifPresent(statement -> own.recall(statement, nowSeconds));
    }

    /** After the last entry. The balances of protocol v1 count even if their time had not come: no later start would add them. */
    void finish() {
        books.online.end(books.settledSeconds());
        books.advance(nowSeconds);
        if (!terms.carriedMicros().isEmpty()) {
            uncarriedMicros.values().removeIf(micros -> micros == 0);
            uncarriedMicros.forEach((account, micros) -> books.correct(account, micros, nowSeconds));
        }
    }

    /** The sum of the corrections of each account since the last checkpoint. */
    Map<PeerId, Long> juryGainsMicros() {
        return juryGainsMicros;
    }

    NodeIdentity self() {
        return self;
    }

    OldTerms terms() {
        return terms;
    }

    StatementReader reader() {
        return reader;
    }

    Books books() {
        return books;
    }

    HeldStatements held() {
        return held;
    }

    OldTrust trust() {
        return trust;
    }

    List<Imported.Trust> trust(Membership members) {
        return trust.at(books.nowSeconds(), members.expelled());
    }

    List<Lock> ownLocksOutsideBooks() {
        return own.outsideBooks(nowSeconds);
    }

    OptionalLong lastOnlineSeconds() {
        return books.online.lastSeconds().stream()
                .map(seconds -> Math.max(0, Math.min(seconds, books.nowSeconds())))
                .findFirst();
    }

    boolean wasRestored() {
        return own.wasRestored();
    }

    boolean isRestoring() {
        return own.isRestoring();
    }

    /** No block from before the last restore is later; long ago if there was none. */
    long formerMillis() {
        return own.formerMillis();
    }
}
