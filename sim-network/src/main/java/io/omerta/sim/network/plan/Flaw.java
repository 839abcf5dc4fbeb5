package io.omerta.sim.network.plan;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.schema.ChoiceSchema;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The planted flaws of the benchmark. Each is named after the one defence that it removes from all honest nodes. */
public enum Flaw {
    ALLOWANCE("the allowance for strangers is unlimited"),
    RELEASE(Rule.RELEASE, "a lock that is never closed holds its money for ever"),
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
    MINIMUM_GRACE(Rule.FULL_GRACE, "a provider serves a lock without a grace period"),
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
    SIGN_OFF(Rule.SIGN_OFF, "a term begins without the former witnesses' sign-offs"),
    SEAL_ONLY_DECIDED(Rule.SEAL_ONLY_DECIDED, "the steward seals a split in which all witnesses have testified"),
    OLD_QUORUM_RANKS(Rule.OLD_QUORUM_RANKS, "a quorum of a former term does not rank rivals"),
    VOTE_NAMES_TERM(Rule.VOTE_NAMES_TERM, "a testimony counts in every term"),
    CARRY_OVER(Rule.CARRY_OVER, "new witnesses ignore the testimony of former ones"),
    PRESENT_QUORUM(Rule.PRESENT_QUORUM, "former witnesses can still make a payment firm"),
    WITNESSED_ADMISSIONS(Rule.WITNESSED_ADMISSIONS, "an admission is firm without testimony"),
    FOLLOW(Rule.FOLLOW, "a member does not keep to a handover that it has accepted"),
    UNLISTED_LIMIT(Rule.UNLISTED_LIMIT, "a node takes every statement from unlisted neighbours"),
    OWNER_NAMES_WITNESSES("the steward's node forces a term without the witnesses that have been silent for 14 days"),
    SIGN_OFF_WAITS(Rule.SIGN_OFF_WAITS, "a sign-off counts without the statements that it testifies for"),
    FORCED_FIRST(Rule.FORCED_FIRST, "a forced term does not outrank one that gets its sign-offs late"),
    REMOVAL_WINS(Rule.REMOVAL_WINS, "an admission that overrides one removal overrides all"),
    PAY_ONCE(Rule.PAY_ONCE, "a payment's id is paid as often as it is given");

    /** A text of a protocol file and what replaces it. */
    public record Patch(ShippedTransactions transaction, String text, String other) {}

    private final @Nullable Rule rule;

    @SuppressWarnings("ImmutableEnumChecker") // an enum and strings
    private final @Nullable Patch patch;

    private final String effect;

    Flaw(String effect) {
        this(null, (Patch) null, effect);
    }

    Flaw(Rule rule, String effect) {
        this(rule, null, effect);
    }

    Flaw(ShippedTransactions transaction, String text, String other, String effect) {
        this(null, new Patch(transaction, text, other), effect);
    }

    Flaw(@Nullable Rule rule, @Nullable Patch patch, String effect) {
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
    public Optional<Rule> rule() {
        return Optional.ofNullable(rule);
    }

    /** Whether it is all in the terms of a {@link #network}. */
    public boolean isOfLedger() {
        return rule != null || this == ALLOWANCE;
    }

    /** The terms of a network whose nodes have some flaws. */
    public static Network network(Hash id, RuleSet rules, Collection<Flaw> flaws) {
        Set<MoneyRule> defences = EnumSet.allOf(MoneyRule.class);
        if (flaws.contains(ALLOWANCE)) {
            defences.remove(MoneyRule.ALLOWANCE);
        }
        return new Network(
                id,
                new MoneyTerms(rules, defences),
                LedgerTerms.of(
                        rules,
                        flaws.stream().flatMap(flaw -> flaw.rule().stream()).toList()));
    }

    /** Its change to a state machine, if any. */
    public Optional<Patch> patch() {
        return Optional.ofNullable(patch);
    }
}
