package io.omerta.node.service;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.wallet.Amount;
import io.omerta.node.wallet.WalletText;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.money.node.DisputedIncome;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.UnsignedLock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What only the ledger of protocol v2 adds to a wallet: disputed income, and a lock that waits for its witnesses. */
record V2Wallet(Optional<DisputedIncome> disputed, Optional<UnsignedLock> unsigned) {
    /** Empty of both for another ledger. */
    static V2Wallet of(PeerLedger ledger) {
        Optional<MoneyNode> node = MoneyNode.of(ledger);
        return new V2Wallet(node.map(DisputedIncome::of), node.flatMap(UnsignedLock::of));
    }

    boolean hasDisputes() {
        return disputed.filter(income -> !income.payments().isEmpty()).isPresent();
    }

    /** The disputed income that may not be spent. */
    long heldMicros() {
        return disputed.map(DisputedIncome::heldMicros).orElse(0L);
    }

    Optional<String> disputeWarning() {
        return disputed.flatMap(V2Wallet::dispute);
    }

    void addDisputedSums(ObjectNode answer) {
        disputed.ifPresent(income -> describe(income, answer));
    }

    void addDisputedPayments(ObjectNode answer, RunningNode node, int most) {
        if (hasDisputes()) {
            ArrayNode rows = answer.putArray("disputed");
            disputed.orElseThrow().payments().stream().limit(most).forEach(payment -> rows.addObject()
                    .put("payer", node.names().text(payment.payer()))
                    .put("disputed_credits", Amount.text(payment.micros()))
                    .put("disputed_by", new NodeMembers(node).names(payment.jurors()))
                    .put("may_be_spent", payment.isReleased()));
        }
    }

    /** What the account's next lock waits for. */
    Optional<String> waiting(RunningNode node) {
        return unsigned.map(lock -> waiting(
                lock,
                lock.witnesses().stream()
                        .filter(witness -> !node.isConnected(witness))
                        .map(node.names()::text)
                        .toList()));
    }

    private static void describe(DisputedIncome income, ObjectNode answer) {
        if (!income.payments().isEmpty()) {
            answer.put("disputed_credits", Amount.text(income.micros()));
        }
        if (income.shortfallMicros() > 0) {
            answer.put("shortfall_credits", Amount.text(income.shortfallMicros()));
            income.deadlineSeconds()
                    .ifPresent(seconds -> answer.put(
                            "shortfall_due", Instant.ofEpochSecond(seconds).toString()));
        }
        dispute(income).ifPresent(text -> answer.put("dispute", text));
    }

    /** What disputed income means for its owner; empty if nothing is held back or missing. */
    private static Optional<String> dispute(DisputedIncome income) {
        List<String> steps = new ArrayList<>();
        if (income.heldMicros() > 0) {
            steps.add(WalletText.held(income.heldMicros()));
        }
        if (income.shortfallMicros() > 0) {
            steps.add("This node has spent " + Amount.text(income.shortfallMicros())
                    + " credits of it, so those peers confirm none of its later payments. Ask any member to pay it that much"
                    + (income.deadlineSeconds().isPresent()
                            ? " well before "
                                    + Instant.ofEpochSecond(
                                            income.deadlineSeconds().getAsLong()) + ", or its payees stay unpaid there"
                            : ""));
        }
        return steps.isEmpty()
                ? Optional.empty()
                : Optional.of("income of " + Amount.text(income.micros())
                        + " credits is disputed: its payer spent it twice, and trusted peers confirm the other payment. "
                        + String.join(". ", steps));
    }

    /** What a lock waits for, with those of its witnesses that cannot be reached. */
    private static String waiting(UnsignedLock lock, List<String> away) {
        return "a lock of " + Amount.text(lock.amountMicros())
                + " credits waits for four of this node's five witnesses to sign, and nothing else is paid before it"
                + (away.isEmpty() ? "" : "; not connected: " + String.join(", ", away))
                + ". If they stay silent, the node signs in their place at "
                + Instant.ofEpochSecond(lock.aloneFromSeconds());
    }
}
