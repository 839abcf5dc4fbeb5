package io.omerta.sim.network.plan;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.sim.schema.ChoiceSchema;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
    RELEASE(MoneyRule.RELEASE, Rule.RELEASE, "a lock that is never closed holds its money for ever"),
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
    SIGNATURES("signatures are not verified"),
    ABSTAIN(MoneyRule.ABSTAIN, "a juror that has missed a lock votes against it"),
    MINIMUM_GRACE(MoneyRule.MINIMUM_GRACE, Rule.FULL_GRACE, "a provider serves a lock without a grace period"),
    REPEAT(Rule.REPEAT, "an entry that has lost its slot is not repeated"),
    TOP_UP(Rule.TOP_UP, "a lock that has paid too little is not topped up"),
    TESTIMONY(Rule.TESTIMONY, "a winner is decided without testimony"),
    TWO_THIRDS(Rule.TWO_THIRDS, "more than half of the witnesses decide a slot"),
    LASTING_TESTIMONY(Rule.LASTING_TESTIMONY, "a witness can take its testimony back"),
    TESTIFY_ONCE(Rule.TESTIFY_ONCE, "a witness testifies again when a slot has a new winner"),
    RELEASE_WHEN_DUE(Rule.RELEASE_WHEN_DUE, "a release is taken before its lock is due"),
    SEAL(Rule.SEAL, "the steward seals nothing"),
    PINNED_HEADS(Rule.PINNED_HEADS, "all statements of a former steward count"),
    RESTORED_STEWARD_WAITS(Rule.RESTORED_STEWARD_WAITS, "a restored steward signs before its peers have answered"),
    NETWORK_BINDING(Rule.NETWORK_BINDING, "a lock does not name its network"),
    UNLISTED_LIMIT(Rule.UNLISTED_LIMIT, "a node takes every statement from unlisted neighbours"),
    OWNER_NAMES_WITNESSES("the steward's node drops witnesses that have been silent for 14 days");

    /** A text of a protocol file and what replaces it. */
    public record Patch(ShippedTransactions transaction, String text, String other) {}

    private final @Nullable MoneyRule rule;
    private final @Nullable Rule ruleOfV3;

    @SuppressWarnings("ImmutableEnumChecker") // an enum and strings
    private final @Nullable Patch patch;

    private final String effect;

    Flaw(String effect) {
        this(null, null, (Patch) null, effect);
    }

    Flaw(MoneyRule rule, String effect) {
        this(rule, null, null, effect);
    }

    Flaw(Rule ruleOfV3, String effect) {
        this(null, ruleOfV3, null, effect);
    }

    Flaw(MoneyRule rule, Rule ruleOfV3, String effect) {
        this(rule, ruleOfV3, null, effect);
    }

    Flaw(ShippedTransactions transaction, String text, String other, String effect) {
        this(null, null, new Patch(transaction, text, other), effect);
    }

    Flaw(@Nullable MoneyRule rule, @Nullable Rule ruleOfV3, @Nullable Patch patch, String effect) {
        this.rule = rule;
        this.ruleOfV3 = ruleOfV3;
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

    /** The rule of protocol v3 that it removes, if any. */
    public Optional<Rule> ruleOfV3() {
        return Optional.ofNullable(ruleOfV3);
    }

    /** Whether protocol version 2 or 3 has the defence. The versions share their sessions and the provider's allowance. */
    public boolean isIn(int protocol) {
        return protocol == 2 ? compareTo(REPEAT) < 0 : rule == null || ruleOfV3 != null || this == ALLOWANCE;
    }

    /** The flaws of a protocol version. */
    public static List<Flaw> of(int protocol) {
        return Stream.of(values()).filter(flaw -> flaw.isIn(protocol)).toList();
    }

    /** Its change to a state machine, if any. Only full nodes run those. */
    public Optional<Patch> patch() {
        return Optional.ofNullable(patch);
    }
}
