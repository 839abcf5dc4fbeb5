package io.omerta.protocol.peer.v3;

import java.util.List;

/**
 * The owner's money. Spending has the receipts of open locks too, and income only what counts.
 *
 * @param freeMicros the balance
 * @param spendableMicros the most that one payment may take
 * @param firmMicros the balance without income that is not firm yet
 * @param lockedMicros the part of open locks for which no receipt is signed
 * @param incomingMicros the receipts of open locks that name this node as the provider
 * @param waitingMicros income whose payers lack the money
 * @param debtMicros what the account lacks for all of its entries to count
 * @param carriedMicros what the base of a migrated network and the steward's additions have given it
 * @param transfers the recent ones and older open or waiting ones, the newest first
 */
public record AccountSummary(
        long freeMicros,
        long spendableMicros,
        long firmMicros,
        long lockedMicros,
        long incomingMicros,
        long waitingMicros,
        long debtMicros,
        long grantMicros,
        long carriedMicros,
        Turnover income,
        Turnover spending,
        long feesMicros,
        List<Transfer> transfers) {
    public AccountSummary {
        transfers = List.copyOf(transfers);
    }

    boolean addsUp() {
        long inMicros = grantMicros + carriedMicros + income.rentalMicros() + income.giftMicros();
        return freeMicros == inMicros - spending.rentalMicros() - spending.giftMicros() - feesMicros - lockedMicros;
    }
}
