package io.omerta.protocol.rules;

import org.apiguardian.api.API;

/** A simulation that runs under a set of rules. */
@API(status = API.Status.INTERNAL)
public interface Ruled {
    /** Which rules have a meaning in it. */
    Scope scope();

    default boolean reads(ProtocolRule rule) {
        return rule.scopes().contains(scope());
    }

    RuleSet ruleSet();

    /** Those of a workload or study; the standard ones if it reads none. */
    static RuleSet rulesOf(Object simulation) {
        return simulation instanceof Ruled ruled ? ruled.ruleSet() : RuleSet.STANDARD;
    }
}
