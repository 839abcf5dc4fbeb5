package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The constants of a network's ledger.
 *
 * @param feeMicros what each entry burns
 * @param disabled empty except in experiments
 * @param base null unless the network comes from protocol v2
 */
@API(status = API.Status.INTERNAL)
public record LedgerTerms(
        long feeMicros, List<Rule> disabled, @Nullable Base base) {
    public static final LedgerTerms STANDARD = of(RuleSet.STANDARD, List.of());

    /** What a new network grants each member, unless its founder says otherwise: as many hours at a node's default price. */
    public static final int GRANT_CREDITS = 320;

    public LedgerTerms {
        disabled = List.copyOf(disabled);
        if (feeMicros < 0 || feeMicros > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(
                    "the fee is 0 to " + Integer.MAX_VALUE + " micro-credits, but is " + feeMicros);
        }
    }

    public LedgerTerms(long feeMicros, List<Rule> disabled) {
        this(feeMicros, disabled, null);
    }

    public static LedgerTerms of(RuleSet rules, List<Rule> disabled) {
        return new LedgerTerms(rules.get(ProtocolRule.FEE), disabled);
    }

    public LedgerTerms on(Base first) {
        return new LedgerTerms(feeMicros, disabled, first);
    }

    /** Null unless the lock is an open one of the base. */
    public Base.@Nullable OpenLock openLock(Hash id) {
        return base == null ? null : base.openLock(id);
    }

    public List<Base.OpenLock> openLocks() {
        return base == null ? List.of() : base.locks();
    }

    public LedgerTerms without(Rule rule) {
        return new LedgerTerms(
                feeMicros, Stream.concat(disabled.stream(), Stream.of(rule)).toList(), base);
    }

    public boolean has(Rule rule) {
        return !disabled.contains(rule);
    }

    /** Whether a term's witnesses among some signers are a {@link #quorum}. */
    public boolean isQuorum(Fact.Term term, Collection<PeerId> signers) {
        return term.witnesses().stream().filter(signers::contains).count()
                >= quorum(term.witnesses().size());
    }

    /** The testimonies that decide a slot. Two quorums share over a third of the witnesses, and so an honest one. */
    public int quorum(int witnesses) {
        if (!has(Rule.TESTIMONY)) {
            return 0;
        }
        return (has(Rule.TWO_THIRDS) ? 2 * witnesses / 3 : witnesses / 2) + 1;
    }
}
