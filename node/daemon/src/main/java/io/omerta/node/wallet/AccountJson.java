package io.omerta.node.wallet;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.peer.v3.AccountSummary;
import io.omerta.protocol.peer.v3.Transfer;
import io.omerta.protocol.wire.PeerId;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.Function;

/** The owner's account in the keys of {@code omerta node wallet}. */
public record AccountJson(AccountSummary account, PeerId owner, Function<PeerId, String> names) {
    public void addSums(ObjectNode answer) {
        credits(answer, "free", account.freeMicros());
        credits(answer, "spendable", account.spendableMicros());
        credits(answer, "firm", account.firmMicros());
        credits(answer, "locked", account.lockedMicros());
        credits(answer, "deposit", 0);
        credits(answer, "incoming", account.incomingMicros());
        credits(answer, "waiting", account.waitingMicros());
        if (account.debtMicros() > 0) {
            credits(answer, "debt", account.debtMicros());
        }
        credits(answer, "grant", account.grantMicros());
        if (account.carriedMicros() > 0) {
            credits(answer, "carried", account.carriedMicros());
        }
        credits(answer, "earned", account.income().rentalMicros());
        credits(answer, "spent", account.spending().rentalMicros());
        credits(answer, "lending", account.income().rentalMicros());
        answer.put("hours_lent", hours(account.income().rentalSeconds()));
        credits(answer, "renting", account.spending().rentalMicros());
        answer.put("hours_rented", hours(account.spending().rentalSeconds()));
        credits(answer, "gifts_received", account.income().giftMicros());
        credits(answer, "gifts_given", account.spending().giftMicros());
        credits(answer, "fees_paid", account.feesMicros());
    }

    public void addPayments(ObjectNode answer) {
        addPayments(answer, account.transfers(), owner, names);
    }

    public static void addPayments(
            ObjectNode answer, List<Transfer> transfers, PeerId owner, Function<PeerId, String> names) {
        ArrayNode rows = answer.putArray("payments");
        for (Transfer transfer : transfers) {
            boolean isOwn = transfer.payer().equals(owner);
            rows.addObject()
                    .put("since", TransferText.since(transfer))
                    .put("peer", names.apply(TransferText.other(transfer, owner)))
                    .put("credits", TransferText.signed((isOwn ? -1 : 1) * TransferText.micros(transfer)))
                    .put("for", TransferText.reason(transfer))
                    .put("state", TransferText.state(transfer))
                    .put("locked_until", isOwn ? TransferText.lockedUntil(transfer) : "");
        }
    }

    private static void credits(ObjectNode answer, String what, long micros) {
        answer.put(what + "_credits", Amount.text(micros));
    }

    /** Rounded up, so that a short rental shows. */
    public static String hours(long seconds) {
        return BigDecimal.valueOf(seconds)
                .divide(BigDecimal.valueOf(MoneyTerms.HOUR), 2, RoundingMode.CEILING)
                .stripTrailingZeros()
                .toPlainString();
    }
}
