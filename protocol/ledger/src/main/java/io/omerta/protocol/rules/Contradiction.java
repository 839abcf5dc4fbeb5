package io.omerta.protocol.rules;

import static io.omerta.protocol.rules.ProtocolRule.ACCUSER_WEIGHT;
import static io.omerta.protocol.rules.ProtocolRule.COMPLAINT_LIFE;
import static io.omerta.protocol.rules.ProtocolRule.COMPLAINT_WEIGHT;
import static io.omerta.protocol.rules.ProtocolRule.OFFER_LIFE;
import static io.omerta.protocol.rules.ProtocolRule.OFFER_TIMEOUT;
import static io.omerta.protocol.rules.ProtocolRule.OUTAGE_SPAN;
import static io.omerta.protocol.rules.ProtocolRule.RISK_PERIOD;
import static io.omerta.protocol.rules.ProtocolRule.RISK_RELEASE;
import static io.omerta.protocol.rules.ProtocolRule.RIVAL_WAIT;
import static io.omerta.protocol.rules.ProtocolRule.START_SOON;
import static io.omerta.protocol.rules.ProtocolRule.TESTIMONY_PAUSE;
import static io.omerta.protocol.rules.ProtocolRule.WITNESS_SILENCE;

import java.util.List;

/**
 * Two rules that defeat each other unless one is below the other.
 *
 * @param mayEqual whether the same value is allowed
 * @param otherwise what would happen
 */
public record Contradiction(ProtocolRule lower, ProtocolRule higher, boolean mayEqual, String otherwise) {
    public static final List<Contradiction> ALL = List.of(
            new Contradiction(
                    TESTIMONY_PAUSE, WITNESS_SILENCE, false, "a witness that keeps its pause counts as silent"),
            new Contradiction(OFFER_TIMEOUT, OFFER_LIFE, false, "a consumer locks money for an offer that has expired"),
            new Contradiction(RIVAL_WAIT, START_SOON, false, "every stranger gives up before it is served"),
            new Contradiction(
                    RISK_RELEASE, RISK_PERIOD, true, "a lock that counts is booked as a loss before it is released"),
            new Contradiction(
                    OUTAGE_SPAN, COMPLAINT_LIFE, true, "a failure expires while it still hides the next ones"),
            new Contradiction(
                    COMPLAINT_WEIGHT, ACCUSER_WEIGHT, true, "one complaint outweighs all of its accuser's together"));

    /** Those that a set of rules has. */
    public static List<Contradiction> in(RuleSet rules) {
        return ALL.stream()
                .filter(pair -> rules.get(pair.lower) - rules.get(pair.higher) >= (pair.mayEqual ? 1 : 0))
                .toList();
    }

    /** With both names and values. */
    public String message(RuleSet rules) {
        return "rules." + lower.key() + " (" + rules.text(lower) + ") must " + (mayEqual ? "not exceed" : "be below")
                + " rules." + higher.key() + " (" + rules.text(higher) + "), or " + otherwise;
    }
}
