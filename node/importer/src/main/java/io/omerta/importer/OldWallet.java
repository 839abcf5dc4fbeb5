package io.omerta.importer;

import io.omerta.protocol.wire.PeerId;

/** Adds up a node's own money in its old books. */
final class OldWallet {
    private OldWallet() {}

    static Imported.Balance balance(OldLedger ledger, Statements statements, long reserveMicros) {
        Books books = ledger.books();
        PeerId self = ledger.self().peerId();
        Account.Balance own = books.lookUp(self).confirmed;
        long locked = 0;
        long incoming = 0;
        long deposits = own.deposits;
        for (HeardLock each : books.locks()) {
            if (each.lock.provider().equals(self)) {
                incoming += statements.owedMicros(each) - (each.confirmed.counts ? each.confirmed.paidMicros : 0);
            }
            if (each.lock.account().equals(self) && books.isUncontested(each)) {
                locked += Math.max(0, books.confirmed.capMicros(each) - statements.owedMicros(each));
                deposits += !each.confirmed.counts && each.lock.holdsDeposit(books.settledSeconds()) ? 1 : 0;
            }
        }
        long free = Math.max(
                0, books.lastLock(self).map(books.confirmed::freeAfterMicros).orElse(own.freeMicros));
        long reserve = Math.min(free, reserveMicros);
        return new Imported.Balance(free - reserve, locked, deposits * OldTerms.DEPOSIT_MICROS, incoming, reserve);
    }
}
