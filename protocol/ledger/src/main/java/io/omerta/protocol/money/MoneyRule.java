package io.omerta.protocol.money;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import org.apiguardian.api.API;

/** The defences of the ledger. A node has all of them; an experiment removes one to show that an attack then succeeds. */
@API(status = API.Status.STABLE)
public enum MoneyRule {
    /** A statement is confirmed after an hour without a conflict; otherwise after 20 minutes. */
    HOUR,
    /** The node must be online for the whole hour. */
    AWAKE,
    /** A closing conflicts with other closings and with higher receipts. */
    CLOSINGS,
    /** A closing pays only if its hour ends before the deadline, as a receipt does. */
    DEADLINE,
    /** Money that was claimed too late is not returned to the consumer. */
    LATE,
    /** An account spends no more than it has. */
    COVER,
    /** The hour of a lock does not begin before its start. */
    START,
    /** The hour of a lock does not begin before its last signature arrives. */
    WHOLE,
    /** A provider relies on a lock only once it is firm. */
    RELY,
    /** A node that was offline asks its jury. */
    VOUCH,
    /** Answers are weighted by trust. */
    WEIGHT,
    /** Trust that is at risk is not risked again. */
    BOOK,
    /** Witnesses vouch for a lock only if their term lasts two more hours. */
    OFFICE,
    /** Witnesses vouch only if a firm lock has appointed them. */
    APPOINTED,
    /** Witnesses vouch only if the money is firm. */
    BACKED,
    /** Four of five witnesses sign; otherwise three. */
    FOUR_WITNESSES,
    /** The risk taken on strangers has a limit. */
    ALLOWANCE,
    /** A conflict within its hour keeps a lock from being confirmed. */
    CONFLICT,
    /** A statement is firm after two hours; otherwise after one. */
    FIRM,
    /** The remainder of a lock that is never closed is free after its deadline. */
    RELEASE,
    /** A provider that cannot rely on a lock puts each further hour at risk. */
    RECHECK,
    /** A witness signs only one successor of a lock. */
    SIGN_ONCE,
    /** Witnesses vouch for the trust in the three least trusted of them; otherwise in all. */
    LEAST_TRUSTED,
    /** Only a node's own trades add trust; otherwise every claim that it receives. */
    OWN_TRADES,
    /** Witnesses are chosen among peers that answer; otherwise among all neighbours. */
    PRESENCE,
    /** Only trusted neighbours' clocks are compared with the node's own. */
    TRUSTED_CLOCKS,
    /** A juror that has missed a lock abstains; otherwise it counts as a no. */
    ABSTAIN,
    /** A provider refuses a rental with less grace than an honest consumer gives. */
    MINIMUM_GRACE,
    /** Unpaid service stays at risk with its consumer; otherwise the trust returns after 30 days. */
    LASTING_LOSS,
    /** One trusted or listed neighbour keeps a node online; otherwise it needs three trusted ones. */
    KNOWN_NEIGHBOUR,
    /** Income that a fifth of the jury disputes is spent only on the owner's order. */
    DISPUTED_INCOME;

    /** All of them. */
    public static final Set<MoneyRule> ALL = Collections.unmodifiableSet(EnumSet.allOf(MoneyRule.class));

    /** All but one. */
    public static Set<MoneyRule> without(MoneyRule rule) {
        return Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(rule)));
    }
}
