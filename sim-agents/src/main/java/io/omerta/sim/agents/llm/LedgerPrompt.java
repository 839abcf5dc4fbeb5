package io.omerta.sim.agents.llm;

import io.omerta.sim.agents.decision.LedgerView;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;

/** An agent's ledger in words. Cassettes hash this text, so a change needs a new {@link CommonDialect#OWNER_PROMPT_VERSION}. */
final class LedgerPrompt {

    /** Part of the system prompt of an agent that is shown its ledger, and so marks the requests of version 6. */
    static final String RULE =
            "You also give orders to your node's ledger. Those of a steward or a witness are offered while you hold that office.\n";

    /** Of a larger network a model is shown the first, and may choose among the first so many. */
    static final int NAMES_MAX = 100;

    private static final int ENTRIES_MAX = 12;

    private LedgerPrompt() {}

    static String of(LedgerView ledger, String self) {
        StringJoiner text = new StringJoiner("\n");
        text.add("The steward is " + ledger.steward() + ". The grant is " + ledger.grantMicros() + ". You can pay "
                + ledger.spendableMicros() + ".");
        text.add("Witnesses, of which " + ledger.quorum() + " decide: "
                + joined(ledger.witnesses(), LedgerPrompt::witness, ", ") + ".");
        if (ledger.witnesses().stream().anyMatch(witness -> witness.name().equals(self))) {
            text.add("As a witness you now " + ledger.witnessing() + ".");
        }
        int more = Math.max(0, ledger.members().size() - NAMES_MAX);
        text.add("Peers and balances: "
                + joined(
                        ledger.members().subList(0, ledger.members().size() - more),
                        member -> member.name() + " " + member.standing() + " " + member.balanceMicros(),
                        ", ")
                + (more == 0 ? "." : ", and " + more + " more."));
        List<LedgerView.Entry> entries = ledger.entries();
        if (!entries.isEmpty()) {
            text.add("Latest entries:\n  "
                    + joined(
                            entries.subList(Math.max(0, entries.size() - ENTRIES_MAX), entries.size()),
                            LedgerPrompt::entry,
                            "\n  "));
        }
        if (!ledger.refusal().isEmpty()) {
            text.add("Your node has refused your order: " + PeerText.plain(ledger.refusal(), 300));
        }
        return text.toString();
    }

    private static String witness(LedgerView.Witness witness) {
        return witness.name()
                + (witness.owingMinutes() == 0 ? "" : " (silent for " + witness.owingMinutes() + " minutes)")
                + (witness.signedForRivals() ? " (has testified for rivals)" : "");
    }

    private static String entry(LedgerView.Entry entry) {
        return entry.name() + " " + entry.kind() + " of " + entry.micros() + " from " + entry.payer() + " to "
                + entry.payee() + ": " + entry.state()
                + (entry.testified().isEmpty() ? "" : "; testified by " + String.join(", ", entry.testified()))
                + (entry.rivals() == 0 ? "" : "; rivals " + entry.rivals());
    }

    private static <T> String joined(List<T> items, Function<T, String> words, String between) {
        return items.stream().map(words).collect(Collectors.joining(between));
    }
}
