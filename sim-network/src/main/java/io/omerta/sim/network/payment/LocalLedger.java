package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Opening;
import java.util.List;
import java.util.PriorityQueue;

/** A node's ledger and the statements on their way to it. They are entered, with their arrival times, when it is next read. */
final class LocalLedger {
    private final Books books;
    private final long clockOffset;
    private final PriorityQueue<Delivery> inbox = new PriorityQueue<>();

    LocalLedger(Books books, long clockOffset) {
        this.books = books;
        this.clockOffset = clockOffset;
    }

    /** Of a peer that is online from the start of the run. */
    static LocalLedger online(PaymentPeer peer, MoneyTerms terms, List<Opening> openings) {
        Books books = Books.ofSharedLocks(terms);
        books.awakeFrom(peer.clock(0));
        openings.forEach(books::open);
        return new LocalLedger(books, peer.clock(0));
    }

    void requireInvariants(String owner) {
        books.requireInvariants(owner);
    }

    void expect(Delivery delivery) {
        inbox.add(delivery);
    }

    /** The ledger, settled to the end of a second. */
    Books at(long seconds) {
        receiveUntil(seconds).advance(seconds + clockOffset);
        return books;
    }

    /** The ledger with all that has arrived. More can still be entered in that second. */
    Books receiveUntil(long seconds) {
        for (Delivery next = inbox.peek(); next != null && next.seconds() <= seconds; next = inbox.peek()) {
            inbox.remove();
            long clock = next.seconds() + clockOffset;
            if (next.followsRead()) {
                books.advance(clock);
            }
            if (next.statement() instanceof Statement.OfLock signed) {
                books.hear(signed.lock(), signed.signers(), clock);
            } else if (next.statement() instanceof Statement.OfClaim claimed) {
                books.hear(claimed.claim(), clock);
            }
        }
        return books;
    }
}
