package io.omerta.protocol.rules;

/** A simulation that runs under a set of rules. */
public interface Ruled {
    /** Which rules have a meaning in it. */
    Scope scope();

    RuleSet ruleSet();
}
