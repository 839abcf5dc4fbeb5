package io.omerta.sim.network.plan;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.sim.schema.ChoiceSchema;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The planted flaws of the benchmark. Each is named after the one defence that it removes from all honest nodes. */
public enum Flaw {
    HOUR(MoneyRule.HOUR, "statements are confirmed after 20 minutes"),
    FIRM(MoneyRule.FIRM, "statements are firm after one hour"),
    CONFLICT(MoneyRule.CONFLICT, "a lock is confirmed in spite of a conflict"),
    CLOSINGS(MoneyRule.CLOSINGS, "two different closings are both confirmed"),
    DEADLINE(MoneyRule.DEADLINE, "a closing pays after the deadline"),
    LATE(MoneyRule.LATE, "money that was claimed too late returns to the consumer"),
    COVER(MoneyRule.COVER, "a lock in the ledger is confirmed without the money for it"),
    RELY(MoneyRule.RELY, "a provider relies on a lock that is not firm"),
    OWN_TRADES(MoneyRule.OWN_TRADES, "trades between others add trust"),
    AWAKE(MoneyRule.AWAKE, "time offline counts towards confirmation"),
    VOUCH(MoneyRule.VOUCH, "a node that was offline does not ask its jury"),
    WEIGHT(MoneyRule.WEIGHT, "any one juror decides"),
    START(MoneyRule.START, "a postdated lock conflicts before it starts"),
    OFFICE(MoneyRule.OFFICE, "witnesses vouch for a backdated lock at the end of their term"),
    APPOINTED(MoneyRule.APPOINTED, "witnesses vouch before their appointment is firm"),
    BACKED(MoneyRule.BACKED, "witnesses vouch for money that is not firm"),
    FOUR_WITNESSES(MoneyRule.FOUR_WITNESSES, "three of five witnesses suffice"),
    SIGN_ONCE(MoneyRule.SIGN_ONCE, "a witness signs conflicting locks"),
    LEAST_TRUSTED(MoneyRule.LEAST_TRUSTED, "one trusted witness vouches for a lock"),
    BOOK(MoneyRule.BOOK, "trust and allowance that are at risk are risked again"),
    ALLOWANCE(MoneyRule.ALLOWANCE, "the allowance for strangers is unlimited"),
    RECHECK(MoneyRule.RECHECK, "a provider serves on although a lock never becomes firm"),
    RELEASE(MoneyRule.RELEASE, "a lock that is never closed holds its money for ever"),
    STOP_ON_CONFLICT(
            ShippedTransactions.METERING,
            "left = IF begins(lock_hash) == NEVER",
            "left = IF false",
            "a VM runs on after a double spend"),
    PAUSE(
            ShippedTransactions.METERING,
            "ELSE MOST_SERVED(total, lock.rate, lock.amount, ahead)",
            "ELSE SESSION_MAX",
            "a VM runs on without receipts"),
    RECEIPT_NAMES_LOCK(
            ShippedTransactions.METERING,
            "RETURN receipt.lock == lock_hash and receipt.total > total",
            "RETURN receipt.total > total",
            "receipts for another lock are accepted"),
    OFFERED_RATE(
            ShippedTransactions.MONEY_LOCK,
            "and lock.rate == offer.rate",
            "",
            "a lock may name another price than the offer"),
    PRICE_LIMIT(
            ShippedTransactions.MONEY_LOCK,
            "and message.quote.offer.rate <= rate_max",
            "",
            "a consumer accepts any price"),
    ADVANCE_LIMIT(
            ShippedTransactions.MONEY_LOCK,
            "and pays_ahead(provider, message.quote.offer.rate, message.quote.offer.ahead)",
            "",
            "a consumer pays any advance"),
    PROBING(
            ShippedTransactions.METERING,
            "reached = running and is_connected(SESSION(), provider)",
            "reached = running",
            "a consumer pays without reaching its VM"),
    OUTAGE_LIMIT(
            ShippedTransactions.METERING,
            "RETURN UNSERVED_MAX + count / 60",
            "RETURN UNSERVED_MAX + SESSION_MAX + count",
            "a consumer pays for any outage"),
    SIGNATURES(null, null, "signatures are not verified"),
    ABSTAIN(MoneyRule.ABSTAIN, "a juror that has missed a lock votes against it"),
    MINIMUM_GRACE(MoneyRule.MINIMUM_GRACE, "a provider serves a lock without a grace period");

    /** A text of a protocol file and what replaces it. */
    public record Patch(ShippedTransactions transaction, String text, String other) {}

    private final @Nullable MoneyRule rule;

    @SuppressWarnings("ImmutableEnumChecker") // an enum and strings
    private final @Nullable Patch patch;

    private final String effect;

    Flaw(MoneyRule rule, String effect) {
        this(rule, null, effect);
    }

    Flaw(ShippedTransactions transaction, String text, String other, String effect) {
        this(null, new Patch(transaction, text, other), effect);
    }

    Flaw(@Nullable MoneyRule rule, @Nullable Patch patch, String effect) {
        this.rule = rule;
        this.patch = patch;
        this.effect = effect;
    }

    /** Its name in files and on the command line. */
    public String word() {
        return ChoiceSchema.word(this);
    }

    /** What honest nodes do with the flaw. */
    public String effect() {
        return effect;
    }

    /** The ledger rule that it removes, if any. */
    public Optional<MoneyRule> rule() {
        return Optional.ofNullable(rule);
    }

    /** Its change to a state machine, if any. Only full nodes run those. */
    public Optional<Patch> patch() {
        return Optional.ofNullable(patch);
    }
}
