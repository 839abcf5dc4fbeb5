package io.omerta.node.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.earnings.DealTally;
import io.omerta.node.earnings.RentalHistory;
import io.omerta.node.earnings.RentalRecord;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.wallet.AccountJson;
import io.omerta.node.wallet.Amount;
import io.omerta.node.wallet.PastMoney;
import io.omerta.node.wallet.Trade;
import io.omerta.protocol.peer.v3.AccountSummary;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.peer.v3.Turnover;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.Hash;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** What a node has earned by lending and spent on rentals, apart from grants and gifts, with its hours and latest rentals. */
public final class Earnings {
    private static final int DAYS = 30;
    private static final int LISTED_MAX = 50;
    private static final int LISTED_IN_WALLET_MAX = 10;

    /** Both ways of a node's money. */
    record Sums(Trade income, Trade spending) {}

    private Earnings() {}

    /** For the pages. */
    public static ObjectNode of(AccountHolder node) {
        Sums sums = node.ledger()
                .read(ledger -> sums(node, ledger, ledger.readings().account(0, Map.of())));
        RentalHistory history = node.earnings().rentals();
        ObjectNode answer = JsonNodeFactory.instance
                .objectNode()
                .put("lending_credits", Amount.text(sums.income().rentalMicros()))
                .put("renting_credits", Amount.text(sums.spending().rentalMicros()))
                .put("grants_and_gifts_credits", Amount.text(sums.income().otherMicros()))
                .put("payments_made_credits", Amount.text(sums.spending().otherMicros()));
        // The ledger lacks rentals that still run, and the history those from before its file.
        RentalHistory.Time paid = history.paid();
        RentalHistory.Time free = history.free();
        new RentalHistory.Time(
                        free.lentSeconds()
                                + Math.max(paid.lentSeconds(), sums.income().rentalSeconds()),
                        free.usedSeconds()
                                + Math.max(paid.usedSeconds(), sums.spending().rentalSeconds()))
                .write(answer);
        LocalDate today = LocalDate.ofInstant(Instant.ofEpochMilli(node.peer().nowMillis()), ZoneId.systemDefault());
        ArrayNode days = answer.putArray("days");
        today.minusDays(DAYS - 1)
                .datesUntil(today.plusDays(1))
                .forEach(day -> history.on(day).write(days.addObject().put("day", day.toString())));
        ArrayNode rows = answer.putArray("rentals");
        history.latest(LISTED_MAX)
                .forEach(rental -> rows.addObject()
                        .put("vm", rental.vm().toHex().substring(0, 12))
                        .put("direction", rental.direction().word())
                        .put("short_id", ShortPeerId.of(rental.peer()).hex())
                        .put("name", node.names().of(rental.peer()))
                        .put("since", since(rental))
                        .put("seconds", rental.seconds())
                        .put("credits", Amount.text(rental.micros()))
                        .put("free", rental.isFree())
                        .put("running", rental.runs()));
        return answer;
    }

    /** With what was paid before the network's base. */
    static Sums sums(AccountHolder node, PeerLedger ledger, AccountSummary account) {
        DealTally before = node.earnings().deals();
        ToLongFunction<Hash> paidBefore = lock -> {
            Base.OpenLock open = ledger.node().history().terms().openLock(lock);
            return open != null ? open.paidMicros() : ledger.node().archive().holds(lock) ? 0 : Long.MAX_VALUE;
        };
        // The tally of release 0.5 also knows what the oldest payments were for.
        Optional<PastMoney> past = node.past().filter(any -> before.isEmpty());
        History history = ledger.node().history();
        return new Sums(
                trade(account.income(), account.grantMicros())
                        .plus(past.map(own -> own.sum(history, true)).orElseGet(() -> before.income(paidBefore))),
                trade(account.spending(), 0)
                        .plus(past.map(own -> own.sum(history, false)).orElseGet(() -> before.spending(paidBefore))));
    }

    private static Trade trade(Turnover turnover, long grantMicros) {
        return new Trade(turnover.rentalMicros(), turnover.rentalSeconds(), turnover.giftMicros() + grantMicros);
    }

    private static String since(RentalRecord rental) {
        return Instant.ofEpochSecond(rental.sinceMillis() / 1_000).toString();
    }

    /** Puts the paid rentals into the answer of {@code wallet}. */
    static void putPaidRentals(ObjectNode wallet, Sums sums) {
        wallet.put("lending_credits", Amount.text(sums.income().rentalMicros()))
                .put("hours_lent", AccountJson.hours(sums.income().rentalSeconds()))
                .put("renting_credits", Amount.text(sums.spending().rentalMicros()))
                .put("hours_rented", AccountJson.hours(sums.spending().rentalSeconds()));
    }

    /** Adds the hours of free leases to the answer of {@code wallet}, if there were any. */
    static void addFreeHours(ObjectNode wallet, AccountHolder node) {
        RentalHistory.Time free = node.earnings().rentals().free();
        if (!free.equals(RentalHistory.Time.NONE)) {
            wallet.put("free_hours_lent", AccountJson.hours(free.lentSeconds()))
                    .put("free_hours_rented", AccountJson.hours(free.usedSeconds()));
        }
    }

    /** The same for the latest rentals. */
    static void addRentals(ObjectNode wallet, AccountHolder node) {
        for (RentalRecord rental : node.earnings().rentals().latest(LISTED_IN_WALLET_MAX)) {
            wallet.withArrayProperty("rentals")
                    .addObject()
                    .put("since", since(rental))
                    .put("direction", rental.direction().word())
                    .put("peer", node.names().text(rental.peer()))
                    .put("seconds", rental.seconds())
                    .put("credits", Amount.text(rental.micros()))
                    .put("running", rental.runs());
        }
    }
}
