package io.omerta.protocol.money;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import org.apiguardian.api.API;

/** The defences of a node's trust limits. A node has all of them; an experiment removes one to show that an attack then succeeds. */
@API(status = API.Status.STABLE)
public enum MoneyRule {
    /** Trust that is at risk is not risked again. */
    BOOK,
    /** The risk taken on strangers has a limit. */
    ALLOWANCE,
    /** Unpaid service stays at risk with its consumer; otherwise the trust returns after 30 days. */
    LASTING_LOSS,
    /** A trusted consumer that is away is served on credit; otherwise its VM depends on meters alone. */
    CREDIT;

    /** All of them. */
    public static final Set<MoneyRule> ALL = Collections.unmodifiableSet(EnumSet.allOf(MoneyRule.class));

    /** All but one. */
    public static Set<MoneyRule> without(MoneyRule rule) {
        return Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(rule)));
    }
}
