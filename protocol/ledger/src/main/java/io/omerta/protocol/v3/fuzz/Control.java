package io.omerta.protocol.v3.fuzz;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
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
    LASTING_TESTIMONY(Rule.LASTING_TESTIMONY),
    PINNED_HEADS(Rule.PINNED_HEADS),
    SIGN_OFF(Rule.SIGN_OFF),
    SEAL_ONLY_DECIDED(Rule.SEAL_ONLY_DECIDED),
    OLD_QUORUM_RANKS(Rule.OLD_QUORUM_RANKS),
    WITNESSED_ADMISSIONS(Rule.WITNESSED_ADMISSIONS),
    VOTE_NAMES_TERM(Rule.VOTE_NAMES_TERM),
    CARRY_OVER(Rule.CARRY_OVER),
    PRESENT_QUORUM(Rule.PRESENT_QUORUM),
    FOLLOW(Rule.FOLLOW),
    SIGN_OFF_WAITS(Rule.SIGN_OFF_WAITS),
    FORCED_FIRST(Rule.FORCED_FIRST),
    REMOVAL_WINS(Rule.REMOVAL_WINS),
    PAY_ONCE(Rule.PAY_ONCE),
    /** Without it, a provider risks any amount beyond its trust. */
    ALLOWANCE(null);

    private final @Nullable Rule rule;

    Control(@Nullable Rule rule) {
        this.rule = rule;
    }

    static Network network(RuleSet rules, List<Control> without) {
        LedgerTerms terms = LedgerTerms.of(rules, List.of());
        for (Control control : without) {
            terms = control.rule == null ? terms : terms.without(control.rule);
        }
        Network network = Club.network(1, terms);
        Set<MoneyRule> defences = EnumSet.allOf(MoneyRule.class);
        if (without.contains(ALLOWANCE)) {
            defences.remove(MoneyRule.ALLOWANCE);
        }
        return new Network(network.id(), new MoneyTerms(rules.with(ProtocolRule.GRACE, Club.GRACE), defences), terms);
    }
}
