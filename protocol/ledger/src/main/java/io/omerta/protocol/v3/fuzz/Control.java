package io.omerta.protocol.v3.fuzz;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.statement.Network;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A defence that the fuzzer can switch off, to show that its checks notice. */
public enum Control {
    REPEAT(Rule.REPEAT),
    TOP_UP(Rule.TOP_UP),
    TESTIMONY(Rule.TESTIMONY),
    TWO_THIRDS(Rule.TWO_THIRDS),
    TESTIFY_ONCE(Rule.TESTIFY_ONCE),
    RELEASE_WHEN_DUE(Rule.RELEASE_WHEN_DUE),
    SEAL(Rule.SEAL),
    RESTORED_STEWARD_WAITS(Rule.RESTORED_STEWARD_WAITS),
    /** Without it, the last ledger is computed as if a witness's word lasted only while it stays and is honest. */
    LASTING_TESTIMONY(null),
    /** Without it, the last member list pins all that a former steward has signed since. */
    PINNED_HEADS(null),
    /** Without it, a provider risks any amount beyond its trust. */
    ALLOWANCE(null);

    private final @Nullable Rule rule;

    Control(@Nullable Rule rule) {
        this.rule = rule;
    }

    static Network network(List<Control> without) {
        LedgerTerms terms = LedgerTerms.STANDARD;
        for (Control control : without) {
            terms = control.rule == null ? terms : terms.without(control.rule);
        }
        Network network = Club.network(1, terms);
        Set<MoneyRule> rules = EnumSet.copyOf(network.locks().rules());
        if (without.contains(ALLOWANCE)) {
            rules.remove(MoneyRule.ALLOWANCE);
        }
        return new Network(network.id(), network.locks().with(rules), terms);
    }
}
