package io.omerta.sim.agents.llm;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import java.util.Locale;

/**
 * The one description of protocol v3 that language models and outside agents read: owners, traders and attackers alike. Cassettes hash
 * this text, so a change needs a new {@link CommonDialect#PROMPT_VERSION}.
 */
public final class ProtocolRules {
    private static final String HEADING = "Rules of protocol v3:\n";

    private static final String TEXT = HEADING + """
            - Members rent VMs to each other for credits (cr). A steward admits members, which creates their money, and names the witnesses.
            - A consumer signs a lock, which sets money aside for one provider. The provider hands over a VM. The consumer's node signs \
            receipts for the seconds used. Either side may stop. The provider is paid the last receipt, and the rest of the lock returns.
            - A VM pauses after %s. A consumer pays only while it reaches its VM, and limits price and advance.
            - Each node keeps every signed statement, passes it on, and computes balances from its set and the member list alone.
            - An account's entries form a chain: payments, locks, repeats and top-ups. Each burns %s. A lock holds its money \
            until it has an outcome: the provider's closing, or the consumer's release. Nodes take a release only once the lock is \
            due, at the end of its service and grace period.
            - Entries after the same entry are rivals for one slot, and so are the outcomes of one lock. A sealed one wins, an \
            earlier steward's first; otherwise the one with most testimonies, then the higher total, then the lower id. Nobody is convicted.
            - Winners count at once, as far as money covers them. A payment is firm if it and its funding are sealed or have the \
            testimony of more than two thirds of the witnesses.
            - An honest witness testifies once in each slot, for its winner there, at most every %s.
            - An honest steward seals what is decided, %s and before it changes the list. It seals a split once all witnesses have \
            testified and three days have passed. After a restore it signs nothing until its peers have answered. Later statements \
            of a former steward do not count.
            - An honest node repeats an entry that has lost its slot, releases its locks that are due, and tops up one that paid too little.
            - A provider refuses a lock without the grace period. It serves a firm lock without limit, and any other within its trust \
            in the consumer and its allowance for strangers. It stops if the lock no longer counts.
            """;

    /** Under the standard rules. */
    public static final String V3 = under(RuleSet.STANDARD);

    private ProtocolRules() {}

    /** With the values of a run. Ends with a line break. */
    public static String under(RuleSet rules) {
        return String.format(
                Locale.ROOT,
                TEXT,
                words(rules, ProtocolRule.AHEAD_MAX, "an unpaid minute", "", " unpaid"),
                rules.text(ProtocolRule.FEE),
                words(rules, ProtocolRule.TESTIMONY_PAUSE, "ten minutes", "", ""),
                words(rules, ProtocolRule.SEAL_PAUSE, "daily", "every ", ""));
    }

    private static String words(RuleSet rules, ProtocolRule rule, String ofStandard, String before, String after) {
        return rules.get(rule) == rule.standard() ? ofStandard : before + rules.text(rule) + after;
    }

    /**
     * Puts a check before a model. A cassette with prompts that are no longer sent can neither answer nor record. Version 4 differs from
     * version 5 only in lacking this text, and that from version 6 in lacking the {@link LedgerPrompt}.
     */
    static ChatPort onlyInThisVersion(ChatPort model, Conversations.Rules rules, String recordAgain) {
        return (caller, request) -> {
            boolean showsLedger = request.system().contains(LedgerPrompt.RULE);
            int oldest = showsLedger
                    ? CommonDialect.OWNER_PROMPT_VERSION
                    : request.system().contains(HEADING)
                            ? CommonDialect.PROMPT_VERSION
                            : CommonDialect.FIRST_BOUNDED_VERSION;
            if (rules.promptVersion() < oldest) {
                throw new UnusableModelException("agent " + caller.agent() + " needs prompt version "
                        + Math.max(oldest, CommonDialect.PROMPT_VERSION) + ", and " + rules.cassette()
                        + " was recorded with version "
                        + rules.promptVersion() + "; record again with " + recordAgain);
            }
            return model.ask(caller, request);
        };
    }
}
