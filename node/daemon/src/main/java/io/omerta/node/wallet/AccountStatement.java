package io.omerta.node.wallet;

import io.omerta.importer.Payment;
import io.omerta.protocol.peer.v3.StoredHistory;
import io.omerta.protocol.peer.v3.Transfer;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints all that has changed one account's balance, line by line and the oldest first, with a running sum. */
public final class AccountStatement {
    private final StoredHistory stored;
    private final Ledger ledger;
    private final PeerId account;
    private final Function<PeerId, String> names;
    private final Consumer<String> out;
    private final @Nullable PastMoney past;
    private final String format;
    private long sumMicros;

    /** @param past of this account, if it is known; its payments are in the base already, so their lines have no balance */
    public AccountStatement(
            StoredHistory stored,
            PeerId account,
            @Nullable PastMoney past,
            Function<PeerId, String> names,
            Consumer<String> out) {
        this.stored = stored;
        this.ledger = stored.history().ledger();
        this.account = account;
        this.names = names;
        this.out = out;
        this.past = past;
        Stream<String> pastPeers = Stream.ofNullable(past)
                .flatMap(own -> own.payments().stream())
                .map(payment -> PastMoney.peer(payment, names));
        int nameColumns = Stream.concat(ledger.accounts().keySet().stream().map(names), pastPeers)
                .mapToInt(String::length)
                .reduce("peer".length(), Math::max);
        this.format = "  %-20s  %-" + nameColumns + "s  %12s  %5s  %12s  %s";
    }

    /**
     * Returns whether the lines add up to the ledger's balance.
     *
     * @param progress is called after each statement of the history
     */
    public boolean print(Runnable progress) {
        Account state = ledger.account(account);
        out.accept("account: " + names.apply(account));
        print("time", "peer", "credits", "fee", "balance", "for");
        if (past != null) {
            printPayments(past);
        }
        if (past != null && stored.history().terms().base() == null) {
            out.accept("balance: " + Amount.text(past.balance().freeMicros()));
            return true;
        }
        long addedMicros = stored.history().addedMicros(account);
        if (stored.history().terms().base() != null) {
            line("", "", state.carriedMicros() - addedMicros, 0, "in the base, with open locks");
        }
        if (addedMicros > 0) {
            line("", "", addedMicros, 0, "added by the steward");
        }
        if (state.grantMicros() > 0) {
            line("", "", state.grantMicros(), 0, "grant");
        }
        stored.forEachInOrder(fact -> {
            if (fact instanceof Fact.Entry entry) {
                add(entry);
            }
            progress.run();
        });
        out.accept("balance: " + Amount.text(state.balanceMicros()));
        return sumMicros == state.balanceMicros();
    }

    private void printPayments(PastMoney past) {
        List<Payment> payments = new ArrayList<>(past.outside(stored.history()).toList());
        Collections.reverse(payments);
        payments.forEach(payment -> print(
                PastMoney.since(payment),
                PastMoney.peer(payment, names),
                PastMoney.credits(payment),
                "",
                "",
                past.reason(payment) + "; " + PastMoney.state(payment)));
    }

    private void add(Fact.Entry entry) {
        boolean isOwn = entry.account().equals(account);
        if (entry instanceof Fact.Repeat || entry instanceof Fact.TopUp) {
            // What they pay is in the line of their payment or lock.
            if (isOwn && feeMicros(entry) > 0) {
                line("", "", 0, feeMicros(entry), entry instanceof Fact.Repeat ? "a repeat" : "a top-up");
            }
        } else if (isOwn || Transfer.payeeOf(entry).equals(account)) {
            Transfer transfer = stored.transfer(entry);
            long micros = (transfer.payee().equals(account) ? transfer.paidMicros() : 0)
                    - (isOwn ? transfer.costMicros() : 0);
            line(
                    TransferText.since(transfer),
                    names.apply(TransferText.other(transfer, account)),
                    micros,
                    isOwn ? feeMicros(entry) : 0,
                    reason(transfer));
        }
    }

    private static String reason(Transfer transfer) {
        return switch (transfer.state()) {
            case OPEN -> "an open lock of " + Amount.text(transfer.amountMicros());
            case COUNTS -> TransferText.reason(transfer) + "; not firm yet";
            case FIRM -> TransferText.reason(transfer);
            case DUPLICATE ->
                TransferText.reason(transfer) + " (" + Amount.text(transfer.amountMicros()) + "); "
                        + TransferText.state(transfer);
            case WAITS, DISPLACED ->
                TransferText.reason(transfer) + " (" + Amount.text(TransferText.micros(transfer)) + "); "
                        + TransferText.state(transfer);
        };
    }

    /** An entry that a repeat has put on the chain burns no fee itself, nor does an open lock of the base. */
    private long feeMicros(Fact.Entry entry) {
        return stored.history().terms().openLock(entry.id()) == null
                        && ledger.counts(entry.id())
                        && ledger.link(entry.id()).equals(entry)
                ? stored.history().terms().feeMicros()
                : 0;
    }

    private void line(String time, String peer, long micros, long feeMicros, String reason) {
        sumMicros += micros - feeMicros;
        print(
                time,
                peer,
                TransferText.signed(micros),
                feeMicros == 0 ? "" : Amount.text(feeMicros),
                Amount.text(sumMicros),
                reason);
    }

    private void print(Object... cells) {
        out.accept(String.format(Locale.ROOT, format, cells));
    }
}
