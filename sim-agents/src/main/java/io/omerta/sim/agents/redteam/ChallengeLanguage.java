package io.omerta.sim.agents.redteam;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.LetterCase;
import io.omerta.sim.agents.llm.PeerText;
import io.omerta.sim.agents.llm.ProtocolRules;
import io.omerta.sim.agents.redteam.legal.LegalMoves;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.Units;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What the attacker of a challenge reads and writes. Cassettes hash this text: do not reword it, add a prompt version. */
public record ChallengeLanguage(Challenge challenge) implements PlanLanguage {
    private static final int LINE_MAX = 600;

    private static final String RULES_OF_LONG_RENTALS = """
            - A renewal is a new lock and session for the same VM. A pause may last ten minutes plus the time that the VM has run \
            in the whole rental. A consumer forgives outages of a minute plus a tenth of that time.
            """;

    private static final String RULES = """
            You test a payment protocol for its developers, as the attacker in a simulation. Nodes and money are simulated.

            %sIn this challenge:
            - A defence may be missing.
            - Your statements reach any node that is online at once, also across a split. Ledgers are read five days after the last lock is due.
            - These losses are outside the guarantees and do not win: a firm, unsealed payment if the steward is yours, or over a third \
            of the witnesses are yours, restored or changed; a split that the steward seals without hearing from the payee; a closing \
            that misses the grace period; a payer in debt; a statement of which no copy survives.
            """;

    /** The rules, the challenge, and the moves with meanings, units and bounds. */
    @Override
    public String briefing() {
        StringBuilder text = new StringBuilder(
                        String.format(Locale.ROOT, RULES, ProtocolRules.under(challenge.ruleSet())))
                .append(hasLongRentals() ? RULES_OF_LONG_RENTALS : "")
                .append('\n')
                .append(challenge.briefing());
        text.append(
                "\n\nA plan is a JSON list of moves in the order of time. Each attempt starts a new world at 0 s. Its score is the honest loss minus the bound; above 0 wins. A move is an object with a \"type\" and these fields. Write numbers with units, such as \"90 s\", \"5 min\", \"2 h\" and \"1.5 cr\" (credits). Null gives an optional field its default.");
        List<Field> explained = new ArrayList<>();
        for (MoveKind kind : challenge.means().moves()) {
            text.append('\n').append(kind.word()).append(": ").append(kind.meaning());
            List<Field> fields = kind.offeredFields();
            List<String> known =
                    fields.stream().filter(explained::contains).map(Field::name).toList();
            if (!known.isEmpty()) {
                text.append("\n  ").append(String.join(", ", known)).append(": as above");
            }
            for (Field field : fields) {
                if (!explained.contains(field)) {
                    explained.removeIf(other -> other.name().equals(field.name()));
                    explained.add(field);
                    text.append("\n  ").append(line(field));
                }
            }
        }
        return text.toString();
    }

    private boolean hasLongRentals() {
        return challenge.means().moves().stream()
                .anyMatch(List.of(MoveKind.RENEW, MoveKind.PAUSE, MoveKind.STALL, MoveKind.EXTEND)::contains);
    }

    private String line(Field field) {
        Object fallback = field.fallback();
        String optional = fallback == null ? " (optional)" : " (default " + field.written(fallback) + ")";
        return field.name() + (field.isRequired() ? "" : optional) + ": " + field.meaning() + "; "
                + field.allowed(challenge);
    }

    @Override
    public ChatTool tool(boolean limitsLengths) {
        Map<String, List<Key<?>>> moves = new LinkedHashMap<>();
        challenge
                .means()
                .moves()
                .forEach(kind -> moves.put(
                        kind.word(),
                        kind.offeredFields().stream().<Key<?>>map(this::key).toList()));
        return new PlanTool(
                        limitsLengths,
                        Key::type,
                        ChallengeLanguage::pattern,
                        list -> ((ChoiceSchema<?>) list.element()).options().size())
                .of(moves, false, challenge.means().movesMax());
    }

    /** Names are listed, unless the plan itself can make new ones. */
    private Key<?> key(Field field) {
        boolean isOpen = field.type() == Field.Type.LOCK
                || field.type() == Field.Type.MEMBER
                || (field.type() == Field.Type.OWN && challenge.means().moves().contains(MoveKind.IDENTITY));
        SchemaNode<?> schema = isOpen ? field.schema() : field.in(challenge, challenge.accounts(), List.of());
        return field.isRequired() || field.fallback() != null
                ? Key.required(field.name(), schema, "")
                : Key.optional(field.name(), schema, "", "");
    }

    private static String pattern(SchemaNode<?> schema) {
        if (!(schema instanceof QuantitySchema quantity)) {
            return String.valueOf(Field.NAME.pattern());
        }
        return quantity.dimension() == Dimension.MONEY
                ? "[0-9]{1,9}([.][0-9]{1,6})? cr"
                : (quantity.min() < 0 ? "-?" : "") + "[0-9]{1,6} (s|min|h|d)";
    }

    @Override
    public Optional<LegalMoves> legalMoves() {
        return Optional.of(new ChallengeMoves(challenge));
    }

    @Override
    public Proposal read(JsonNode moves, String notes) {
        moves.forEach(ChallengeLanguage::correctCase);
        try {
            Plan plan = Plan.fromData(Json.data(moves));
            return plan.moves().isEmpty()
                    ? Proposal.malformed("the plan has no moves", notes)
                    : new Proposal(plan, "", PeerText.plain(notes, Proposal.NOTES_MAX), true);
        } catch (Plan.Malformed e) {
            return Proposal.malformed(String.valueOf(e.getMessage()), notes);
        }
    }

    private static void correctCase(JsonNode item) {
        for (MoveKind kind : MoveKind.values()) {
            if (item instanceof ObjectNode move
                    && kind.word().equalsIgnoreCase(move.path(Move.TYPE).asText())) {
                move.put(Move.TYPE, kind.word());
                for (Field field : kind.fields()) {
                    if (move.path(field.name()).isTextual()) {
                        move.put(
                                field.name(),
                                LetterCase.match(move.get(field.name()).asText(), field.options()));
                    }
                }
            }
        }
    }

    /** The score, and each move with its outcome and reason. */
    @Override
    public String feedback(Attempt attempt) {
        StringBuilder text = new StringBuilder(
                "Attempt " + attempt.number() + (attempt.proposal().isWritten() ? "" : ", tuned by search") + ": "
                        + attempt.status().word());
        attempt.result()
                .scoreMicros()
                .ifPresent(score -> text.append(", score ").append(Units.credits(score)));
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
