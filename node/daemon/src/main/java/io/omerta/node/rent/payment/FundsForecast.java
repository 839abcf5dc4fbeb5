package io.omerta.node.rent.payment;

import io.omerta.node.wallet.Amount;
import io.omerta.protocol.money.Wallet;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Tells a member that lacks money when it will have enough. */
public final class FundsForecast {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);

    private FundsForecast() {}

    /** Empty if the amount is free now. */
    public static Optional<String> shortfall(Wallet wallet, long amountMicros, long nowSeconds, ZoneId zone) {
        long neededMicros = amountMicros + wallet.lockMicros();
        if (neededMicros <= wallet.freeMicros()) {
            return Optional.empty();
        }
        return Optional.of("the rental needs " + Amount.text(neededMicros) + " credits with deposit and fees, and "
                + Amount.text(wallet.freeMicros()) + " are free. "
                + outlook(wallet, neededMicros - wallet.freeMicros(), nowSeconds, zone)
                + "To start now, ask for less time or for a free lease; \"omerta node wallet\" shows all payments");
    }

    private static String outlook(Wallet wallet, long missingMicros, long nowSeconds, ZoneId zone) {
        List<Wallet.Deal> due = wallet.deals().stream()
                .filter(deal -> wallet.isAwake() && deal.step() == Wallet.Step.CLOSED && deal.countsFromSeconds() > 0)
                .sorted(Comparator.comparingLong(Wallet.Deal::countsFromSeconds))
                .toList();
        long coming = 0;
        for (Wallet.Deal deal : due) {
            coming += deal.isIncome() ? deal.claimedMicros() : deal.lock().amountMicros() - deal.claimedMicros();
            if (coming >= missingMicros) {
                return "Another " + Amount.text(coming) + " credits will be confirmed at "
                        + CLOCK.format(Instant.ofEpochSecond(deal.countsFromSeconds() + 59)
                                .atZone(zone)) + ", in " + (deal.countsFromSeconds() - nowSeconds + 59) / 60
                        + " min, if this node stays online. ";
            }
        }
        if (wallet.incomingMicros() == 0) {
            return "";
        }
        String incoming = "The " + Amount.text(wallet.incomingMicros()) + " incoming credits ";
        if (wallet.incomingMicros() < missingMicros) {
            return incoming + "will not be enough. ";
        }
        return incoming
                + (wallet.isAwake()
                        ? "have no time of confirmation yet. "
                        : "will be confirmed once this node has been connected to its trusted peers for about an hour. ");
    }
}
