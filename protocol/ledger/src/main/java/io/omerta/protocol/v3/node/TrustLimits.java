package io.omerta.protocol.v3.node;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.money.RiskAccount;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.PeerId;
import java.util.function.ToLongFunction;

/**
 * What a provider's owner is willing to lose. The host stores the limits.
 *
 * @param belief the trust that was earned or set, and the allowance for strangers
 * @param account the arithmetic on that belief
 * @param memberMicros what a listed member is trusted for besides; {@link #ofAdmission} unless the owner has changed it
 */
public record TrustLimits(Belief belief, RiskAccount account, ToLongFunction<PeerId> memberMicros) {

    /** The trust that admission grants, at a provider's price for an hour. */
    public static long ofAdmission(RuleSet rules, long rateMicros) {
        return Price.ofSeconds(rules.seconds(ProtocolRule.MEMBER_TRUST), rateMicros, MoneyTerms.AMOUNT_MAX);
    }
}
