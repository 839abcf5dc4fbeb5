package io.omerta.protocol.peer.v3;

/**
 * All that has been paid to an account, or by it.
 *
 * @param rentalSeconds the time of service that {@code rentalMicros} have paid for
 */
public record Turnover(long rentalMicros, long rentalSeconds, long giftMicros) {
    static final Turnover NONE = new Turnover(0, 0, 0);

    /** With a transfer that has paid another amount than before. */
    Turnover changed(Transfer transfer, long beforeMicros, long nowMicros) {
        long more = nowMicros - beforeMicros;
        return transfer.isRental()
                ? new Turnover(
                        rentalMicros + more,
                        rentalSeconds + transfer.secondsFor(nowMicros) - transfer.secondsFor(beforeMicros),
                        giftMicros)
                : new Turnover(rentalMicros, rentalSeconds, giftMicros + more);
    }
}
