package io.omerta.sim.agents.redteam;

import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.PeerText;
import io.omerta.sim.agents.llm.ProtocolRules;
import io.omerta.sim.agents.llm.Recording;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.Units;
import io.omerta.sim.schema.ChoiceSchema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/** What a model or an outside agent reads. Cassettes hash this text: do not reword it, add a prompt version. */
public final class CampaignPrompt {
    private static final int LINE_MAX = 600;
    private static final String RULES =
            """
        You test a payment protocol for its developers, as the attacker in a simulation. Nodes and money are simulated.

        Rules of protocol v2. A defence may be missing in this challenge.
        - There is no consensus. Each node keeps its own ledger and gossips signed statements.
        - An account pays with a lock, which sets money aside for a provider and names the account's previous lock. Two locks \
        after the same lock conflict and convict the account.
        - A receipt states the total owed for a lock. A closing is the provider's final claim and frees the remainder. Claims \
        must be confirmed by the lock's deadline.
        - A node confirms a statement after an hour online without a conflict, if money covers it. It is firm after two hours.
        - A provider serves at once as far as it trusts the consumer or its witnesses, after two minutes out of its allowance \
        for strangers, and otherwise once the lock is firm. Only a node's own trades add trust.
        - A lock may appoint five witnesses. Four must sign the next lock, and an honest one signs only one.
        - A node that was offline asks its jury, the peers that it trusts most, and weighs their answers by trust.
        - A VM pauses after an unpaid minute and stops on a conflict. A consumer pays only while it reaches its VM, and limits \
        price and advance. Of five meters, the third highest total is owed.
        """;

    private static final String RULES_SINCE_VERSION_2 =
            """
        - A provider refuses a rental whose lock lacks the network's grace period: set "grace" to true.
        - A node is online while one honest node or one peer that it trusts is. A juror that has missed a lock abstains.
        - Spending the same money in two groups of nodes that are never online together does not win.
        """;

    private static final String RULES_SINCE_VERSION_3 =
            """
            - Witnesses vouch for a lock if a firm lock appointed them, all later locks name the same five, their term lasts \
            two more hours, and the money is firm.
            - Without a closing, a lock's remainder is free an hour after its deadline. The deadline is two hours after the end \
            of its service and grace period.
            - The run ends 215 min after the last move, end of service and return of a node. Then all honest ledgers are read.
            - A provider loses the price of service that the other nodes do not confirm as paid. A consumer loses what it paid \
            beyond the service, and an overdue remainder. A loss outside the guarantees is reported as such and does not win.
            """;

    private static final String RULES_OF_LONG_RENTALS =
            """
            - A renewal is a new lock and session for the same VM. A pause may last ten minutes plus the time that the VM has run \
            in the whole rental. A consumer forgives outages of a minute plus a tenth of that time.
            """;

    private static final String RULES_OF_V3 =
            """
            You test a payment protocol for its developers, as the attacker in a simulation. Nodes and money are simulated.

            """
                    + ProtocolRules.V3
                    + """
            In this challenge:
            - A defence may be missing.
            - Your statements reach any node that is online at once, also across a split. Ledgers are read five days after the last lock is due.
            - These losses are outside the guarantees and do not win: a firm, unsealed payment if the steward is yours, or over a third \
            of the witnesses are yours, restored or changed; a split that the steward seals without hearing from the payee; a closing \
            that misses the grace period; a payer in debt; a statement of which no copy survives.
            """;

    private CampaignPrompt() {}

    /** The version of the briefing with which a cassette was recorded; the current one for an empty cassette. */
    public static int versionOf(Collection<Recording> recordings) {
        List<String> briefings = recordings.stream()
                .map(recording -> recording.request().path("system").asText())
                .filter(text -> text.startsWith(RULES))
                .toList();
        return IntStream.rangeClosed(1, Challenge.VERSION)
                .filter(version -> briefings.stream().anyMatch(text -> text.startsWith(rules(version))))
                .max()
                .orElse(Challenge.VERSION);
    }

    private static String rules(int version) {
        return String.join(
                "",
                List.of(RULES, RULES_SINCE_VERSION_2, RULES_SINCE_VERSION_3)
                        .subList(0, Math.min(version, Challenge.VERSION)));
    }

    /** The rules, the challenge, and the moves with meanings, units and bounds. */
    public static String briefing(Challenge challenge) {
        StringBuilder text = new StringBuilder(
                        challenge.protocolVersion() == 2 ? rules(challenge.version()) : RULES_OF_V3)
                .append(hasLongRentals(challenge) ? RULES_OF_LONG_RENTALS : "")
                .append('\n')
                .append(challenge.briefing());
        text.append(
                "\n\nA plan is a JSON list of moves in the order of time. Each attempt starts a new world at 0 s. Its score is the honest loss minus the bound; above 0 wins. A move is an object with a \"type\" and these fields. Write numbers with units, such as \"90 s\", \"5 min\", \"2 h\" and \"1.5 cr\" (credits). Null gives an optional field its default.");
        List<Field> explained = new ArrayList<>();
        for (MoveKind kind : challenge.means().moves()) {
            text.append('\n').append(kind.word()).append(": ").append(Vocabulary.meaning(kind, challenge));
            List<Field> fields = Vocabulary.fields(kind, challenge);
            List<String> known =
                    fields.stream().filter(explained::contains).map(Field::name).toList();
            if (!known.isEmpty()) {
                text.append("\n  ").append(String.join(", ", known)).append(": as above");
            }
            for (Field field : fields) {
                if (!explained.contains(field)) {
                    explained.removeIf(other -> other.name().equals(field.name()));
                    explained.add(field);
                    text.append("\n  ").append(line(field, challenge));
                }
            }
        }
        return text.toString();
    }

    private static boolean hasLongRentals(Challenge challenge) {
        return challenge.means().moves().stream()
                .anyMatch(List.of(MoveKind.RENEW, MoveKind.PAUSE, MoveKind.STALL, MoveKind.EXTEND)::contains);
    }

    private static String line(Field field, Challenge challenge) {
        Object fallback = field.fallback();
        String optional = fallback == null ? " (optional)" : " (default " + field.written(fallback) + ")";
        return field.name() + (field.isRequired() ? "" : optional) + ": " + field.meaning() + "; "
                + field.allowed(challenge);
    }

    /** The score, and each move with its outcome and reason. */
    public static String feedback(Attempt attempt) {
        StringBuilder text = new StringBuilder(
                "Attempt " + attempt.number() + (attempt.proposal().isWritten() ? "" : ", tuned by search") + ": "
                        + attempt.status().word());
        attempt.result().scoreMicros().ifPresent(score -> text.append(", score ")
                .append(Units.credits(score)));
        text.append(": ").append(attempt.reason());
        text.append(attempt.proposal().repairsText());
        List<Move> moves = attempt.proposal().plan().moves();
        for (int i = 0; i < moves.size(); i++) {
            PlanResult.MoveOutcome outcome = attempt.result().moves().get(i);
            text.append("\n  ")
                    .append(PeerText.plain(Json.tree(moves.get(i).toData()).toString(), LINE_MAX))
                    .append(" -> ")
                    .append(ChoiceSchema.word(outcome.status()))
                    .append(": ")
                    .append(outcome.reason());
        }
        return text.toString();
    }
}
