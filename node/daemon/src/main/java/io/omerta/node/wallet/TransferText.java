package io.omerta.node.wallet;

import io.omerta.protocol.peer.v3.Transfer;
import io.omerta.protocol.wire.PeerId;
import java.time.Instant;

/** A payment or rental in words. */
public final class TransferText {
    private TransferText() {}

    /** When it was signed, by its payer's clock. */
    public static String since(Transfer transfer) {
        long seconds = Math.floorDiv(transfer.timeMillis(), 1_000);
        return Instant.ofEpochSecond(transfer.lease() == null ? seconds : seconds + WalletText.BACKDATED_SECONDS)
                .toString();
    }

    /** What it is about, whether that counts or not. */
    public static long micros(Transfer transfer) {
        return switch (transfer.state()) {
            case OPEN -> transfer.signedMicros();
            case DUPLICATE -> 0;
            case DISPLACED -> transfer.lease() == null ? transfer.amountMicros() : 0;
            case WAITS, COUNTS, FIRM -> transfer.paidMicros() + transfer.waitingMicros();
        };
    }

    public static PeerId other(Transfer transfer, PeerId account) {
        return transfer.payer().equals(account) ? transfer.payee() : transfer.payer();
    }

    public static String signed(long micros) {
        return (micros > 0 ? "+" : "") + Amount.text(micros);
    }

    public static String reason(Transfer transfer) {
        Transfer.Lease lease = transfer.lease();
        if (lease == null || !transfer.isRental()) {
            return "given";
        }
        String rate = " at " + Amount.text(lease.rateMicros()) + " an hour";
        if (micros(transfer) > 0) {
            return WalletText.duration(transfer.secondsFor(micros(transfer))) + rate;
        }
        return switch (transfer.state()) {
            case OPEN -> "nothing signed yet," + rate;
            case DISPLACED, DUPLICATE, WAITS -> "a rental" + rate;
            case COUNTS, FIRM -> "nothing was served," + rate;
        };
    }

    public static String state(Transfer transfer) {
        return switch (transfer.state()) {
            case DISPLACED -> "contested: a rival has won";
            case DUPLICATE -> "pays nothing: an earlier payment has the same id";
            case WAITS -> "waits: the payer lacks the money";
            case OPEN -> "goes on";
            case COUNTS -> "counts";
            case FIRM -> "firm";
        };
    }

    /** When the payer's node releases a lock that the provider has not closed; empty for anything else. */
    static String lockedUntil(Transfer transfer) {
        Transfer.Lease lease = transfer.lease();
        return lease != null && transfer.state() == Transfer.State.OPEN
                ? Instant.ofEpochSecond(lease.dueSeconds()).toString()
                : "";
    }
}
