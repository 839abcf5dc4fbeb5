package io.omerta.protocol.rules;

import org.apiguardian.api.API;

/** A simulation that runs under a set of rules. */
@API(status = API.Status.INTERNAL)
public interface Ruled {
    /** Which rules have a meaning in it. */
    Scope scope();

    RuleSet ruleSet();
}
