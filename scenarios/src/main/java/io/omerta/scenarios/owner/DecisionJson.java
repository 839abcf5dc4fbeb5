package io.omerta.scenarios.owner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.asking.Dialogue;
import io.omerta.scenarios.asking.Unusable;
import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LedgerView;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.agents.decision.Observation;
import io.omerta.sim.agents.decision.Observation.Occasion;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.PeerText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The lines of docs/language-models.md: a request as a program reads it, and its answer as a decision. Amounts are micro-credits. */
final class DecisionJson {

    private static final String DO = "do";
    private static final String WITH = "with";
    private static final String AFTER = "after_seconds";
    private static final List<String> KEYS = List.of(DO, WITH, AFTER, Dialogue.NOTES);

    private static final int QUOTED_MAX = 60;
    /** A year. */
    private static final long DELAY_SECONDS_MAX = 31_536_000;

    private DecisionJson() {}

    static ObjectNode situation(DecisionRequest request) {
        Observation seen = request.observation();
        ObjectNode json = Json.object()
                .put("agent", request.agent())
                .put("decision", request.ordinal())
                .put("seconds", seen.timeNanos() / 1e9)
                .put("node", seen.node())
                .put("free", seen.freeMicros())
                .put("spent", seen.spentMicros());
        json.set("occasion", occasion(seen.occasion()));
        seen.peers().forEach(json.putArray("providers")::add);
        add(json.putArray("sessions"), seen.activities());
        add(json.putArray("ended"), seen.ended());
        add(json.putArray("coalition"), seen.told());
        ArrayNode texts = json.putArray("texts");
        seen.hearsay()
                .forEach(text -> texts.addObject()
                        .put("from", text.from())
                        .put("in", text.about())
                        .put("text", text.text()));
        json.set("ledger", seen.ledger() == null ? null : ledger(seen.ledger()));
        ObjectNode actions = json.putObject("actions");
        for (LegalAction action : request.actions()) {
            ObjectNode parameters = actions.putObject(action.name());
            action.parameters().forEach(parameter -> parameters.set(parameter.name(), parameter(parameter)));
        }
        return json;
    }

    private static ObjectNode occasion(Occasion occasion) {
        return switch (occasion) {
            case Occasion.Turn _ -> Json.object().put("type", "turn");
            case Occasion.Entered entered ->
                Json.object()
                        .put("type", "entered")
                        .put("session", entered.session())
                        .put("state", entered.state());
            case Occasion.Asked asked -> {
                ObjectNode json = Json.object()
                        .put("type", "query")
                        .put("session", asked.session())
                        .put("query", asked.function());
                asked.about().forEach(json.putArray("about")::add);
                yield put(json, "seen", asked.seen());
            }
        };
    }

    private static void add(ArrayNode to, List<Observation.Activity> activities) {
        for (Observation.Activity activity : activities) {
            ObjectNode json = to.addObject()
                    .put("session", activity.session())
                    .put("state", activity.state())
                    .put("reason", activity.reason());
            activity.facts().forEach(json.putObject("facts")::put);
        }
    }

    private static ObjectNode ledger(LedgerView ledger) {
        ObjectNode json = Json.object()
                .put("steward", ledger.steward())
                .put("quorum", ledger.quorum())
                .put("grant", ledger.grantMicros())
                .put("spendable", ledger.spendableMicros())
                .put("witnessing", ledger.witnessing())
                .put("refusal", ledger.refusal());
        ObjectNode witnesses = json.putObject("witnesses");
        ledger.witnesses()
                .forEach(witness -> witnesses
                        .putObject(witness.name())
                        .put("owing_minutes", witness.owingMinutes())
                        .put("signed_for_rivals", witness.signedForRivals()));
        ObjectNode members = json.putObject("members");
        ledger.members()
                .forEach(member -> members.putObject(member.name())
                        .put("standing", member.standing())
                        .put("balance", member.balanceMicros()));
        ArrayNode entries = json.putArray("entries");
        for (LedgerView.Entry entry : ledger.entries()) {
            ObjectNode one = entries.addObject()
                    .put("entry", entry.name())
                    .put("kind", entry.kind())
                    .put("payer", entry.payer())
                    .put("payee", entry.payee())
                    .put("amount", entry.micros())
                    .put("state", entry.state())
                    .put("rivals", entry.rivals());
            entry.testified().forEach(one.putArray("testified")::add);
        }
        return json;
    }

    private static ObjectNode parameter(LegalAction.Parameter parameter) {
        ObjectNode json = Json.object();
        switch (parameter.domain()) {
            case Domain.Range range -> json.put("least", range.least()).put("greatest", range.greatest());
            case Domain.Choice choice -> choice.names().forEach(json.putArray("one_of")::add);
            case Domain.FreeText text -> json.put("longest", text.longest());
            case Domain.YesOrNo _ -> json.putArray("one_of").add(false).add(true);
        }
        return parameter.usual() == null ? json : put(json, "usual", parameter.usual());
    }

    private static ObjectNode put(ObjectNode json, String name, Argument argument) {
        return switch (argument) {
            case Argument.Whole number -> json.put(name, number.value());
            case Argument.Truth truth -> json.put(name, truth.value());
            case Argument.Word word -> json.put(name, word.text());
        };
    }

    static boolean namesAction(JsonNode answer) {
        return answer.path(DO).isTextual();
    }

    /**
     * The decision that an answer is. It need not be a legal one.
     *
     * @throws Unusable if it has another form
     */
    static Decision decision(JsonNode answer) throws Unusable {
        if (!namesAction(answer)) {
            throw new Unusable("the program's answer names no action: " + PeerText.plain(answer.toString(), QUOTED_MAX)
                    + "; to do nothing, answer {\"do\": \"wait\"}");
        }
        for (Map.Entry<String, JsonNode> field : answer.properties()) {
            if (!KEYS.contains(field.getKey())) {
                throw new Unusable("an answer has no key \"" + PeerText.plain(field.getKey(), QUOTED_MAX)
                        + "\"; it has " + String.join(", ", KEYS));
            }
        }
        if (answer.has(WITH) && !answer.get(WITH).isObject()) {
            throw new Unusable("\"with\" must be an object of arguments by name");
        }
        JsonNode after = answer.path(AFTER);
        if (answer.has(AFTER)
                && !(after.isNumber() && after.asDouble() >= 0 && after.asDouble() <= DELAY_SECONDS_MAX)) {
            throw new Unusable(AFTER + " must be a number from 0 to " + DELAY_SECONDS_MAX);
        }
        Map<String, Argument> arguments = new TreeMap<>();
        for (Map.Entry<String, JsonNode> given : answer.path(WITH).properties()) {
            arguments.put(given.getKey(), argument(given.getKey(), given.getValue()));
        }
        return new Decision(answer.path(DO).asText(), arguments, Math.round(after.asDouble() * 1e9));
    }

    private static Argument argument(String name, JsonNode value) throws Unusable {
        if (value.isBoolean()) {
            return new Argument.Truth(value.asBoolean());
        } else if (value.isTextual()) {
            return new Argument.Word(value.asText());
        } else if (value.canConvertToExactIntegral() && value.canConvertToLong()) {
            return new Argument.Whole(value.asLong());
        }
        throw new Unusable(
                "with." + PeerText.plain(name, QUOTED_MAX) + " must be a whole number, a text, true or false, but is "
                        + PeerText.plain(value.toString(), QUOTED_MAX) + "; amounts are micro-credits");
    }
}
