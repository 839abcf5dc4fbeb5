package io.omerta.sim.agents.redteam;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.PeerText;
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

    /** What a search has drawn for a scenario or an economy. */
    public static Proposal drawn(List<JsonNode> entries) {
        return new Proposal(new Plan(List.of()), "", "", false, entries);
    }

    static Proposal of(Plan plan) {
        return new Proposal(plan, "", "", false);
    }

    public static Proposal malformed(String problem, String notes) {
        return new Proposal(
                new Plan(List.of()), PeerText.plain(problem, NOTES_MAX), PeerText.plain(notes, NOTES_MAX), true);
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
