package io.omerta.sim.network.workload;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleChanges;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.NodeSelector;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The ledger of a network: who holds its offices, and whom it trusts.
 *
 * @param steward id of a node, or null for the first honest one
 * @param witnesses besides the steward; null for the first honest members, so that there are 1, 4 or 7 in all
 * @param admitted strangers and faulty nodes that are on the member list all the same
 * @param rules as far as they do not come from the transactions; see {@link SessionsSpec#ruleSet}
 * @param without defences that nobody has, for controls
 */
@API(status = API.Status.INTERNAL)
public record LedgerSpec(
        @Nullable String steward,
        @Nullable NodeSelector witnesses,
        NodeSelector admitted,
        RuleSet rules,
        List<Rule> without,
        List<Backup> backups) {
    /** Of a scenario that says nothing of it. */
    public static final LedgerSpec USUAL =
            new LedgerSpec(null, null, new NodeSelector.Fraction(0), RuleSet.STANDARD, List.of(), List.of());

    /** A node that loses its disk starts again from its latest backup. */
    public record Backup(NodeSelector nodes, long atNanos) {}

    public LedgerSpec {
        without = List.copyOf(without);
        backups = List.copyOf(backups);
    }

    public LedgerTerms terms() {
        return LedgerTerms.of(rules, without);
    }

    /** The VM time for which a provider trusts a listed member. */
    public long memberTrustNanos() {
        return rules.get(ProtocolRule.MEMBER_TRUST) * VirtualTime.MILLISECOND;
    }

    public LedgerSpec with(RuleChanges changes) {
        return new LedgerSpec(steward, witnesses, admitted, rules.with(changes), without, backups);
    }
}
