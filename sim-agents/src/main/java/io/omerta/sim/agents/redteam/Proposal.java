package io.omerta.sim.agents.redteam;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.LetterCase;
import io.omerta.sim.agents.llm.PeerText;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.Plan;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What an attacker submits.
 *
 * @param plan empty if there is a problem
 * @param problem why the submission is not a plan, or ""
 * @param notes the author's untrusted text, on one line
 * @param isWritten whether a model or an outside agent wrote it, as opposed to a search
 * @param entries the faults and lies for a scenario, in place of a plan of money moves
 * @param repairs what was changed to make the author's plan legal
 */
public record Proposal(
        Plan plan, String problem, String notes, boolean isWritten, List<JsonNode> entries, List<String> repairs) {
    public static final int TEXT_MAX = 64 << 10;
    public static final int NOTES_MAX = 1000;

    public Proposal {
        entries = List.copyOf(entries);
        repairs = List.copyOf(repairs);
    }

    public Proposal(Plan plan, String problem, String notes, boolean isWritten, List<JsonNode> entries) {
        this(plan, problem, notes, isWritten, entries, List.of());
    }

    public Proposal(Plan plan, String problem, String notes, boolean isWritten) {
        this(plan, problem, notes, isWritten, List.of());
    }

    /** A written plan for a scenario. */
    public static Proposal ofEntries(List<JsonNode> entries, String notes) {
        return new Proposal(new Plan(List.of()), "", PeerText.plain(notes, NOTES_MAX), true, entries);
    }

    static Proposal of(Plan plan) {
        return new Proposal(plan, "", "", false);
    }

    public static Proposal malformed(String problem, String notes) {
        return new Proposal(
                new Plan(List.of()), PeerText.plain(problem, NOTES_MAX), PeerText.plain(notes, NOTES_MAX), true);
    }

    /** Reads a JSON list of moves. Any other text gives a proposal with a problem. */
    public static Proposal parse(String json, String notes) {
        if (json.length() > TEXT_MAX) {
            return malformed("the plan is longer than the limit of " + TEXT_MAX + " characters", notes);
        }
        try {
            JsonNode moves = Json.read(json);
            moves.forEach(Proposal::correctCase);
            Plan plan = Plan.fromData(Json.data(moves));
            return plan.moves().isEmpty()
                    ? malformed("the plan has no moves", notes)
                    : new Proposal(plan, "", PeerText.plain(notes, NOTES_MAX), true);
        } catch (JsonProcessingException e) {
            return malformed("the plan is truncated or not JSON: " + e.getOriginalMessage(), notes);
        } catch (Plan.Malformed e) {
            return malformed(String.valueOf(e.getMessage()), notes);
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

    public Proposal withRepairs(List<String> made) {
        return new Proposal(
                plan,
                problem,
                notes,
                isWritten,
                entries,
                made.stream().map(repair -> PeerText.plain(repair, NOTES_MAX)).toList());
    }

    /** For feedback: a line break and a line for each repair. */
    public String repairsText() {
        return repairs.stream().map(repair -> "\n  Repaired: " + repair).collect(Collectors.joining());
    }

    /** Its moves as JSON, for either kind of target. */
    public List<JsonNode> moves() {
        return entries.isEmpty() ? plan.toData().stream().map(Json::tree).toList() : entries;
    }

    /** As the journal of a campaign stores it. */
    public ObjectNode toJson() {
        ObjectNode json = Json.object()
                .put("problem", problem)
                .put("notes", notes)
                .put("written", isWritten)
                .set("moves", Json.tree(plan.toData()));
        if (!repairs.isEmpty()) {
            json.set("repairs", Json.tree(repairs));
        }
        return entries.isEmpty() ? json : json.set("entries", Json.tree(entries));
    }
}
