package io.omerta.sim.agents.redteam;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.schema.ChoiceSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A proposal and its outcome.
 *
 * @param number from 1
 * @param observed the run of a scenario, which has properties instead of a loss; null for a challenge, or if nothing ran
 */
public record Attempt(
        long number,
        Proposal proposal,
        Status status,
        PlanResult result,
        @Nullable Observed observed) {
    /**
     * What a scenario did under a plan.
     *
     * @param violated the properties that only the plan broke
     * @param verdict one line
     * @param transcript states and messages
     * @param isOutOfTime whether the run went beyond the simulator's last time; neither stored nor told to attackers
     */
    public record Observed(List<String> violated, String verdict, String transcript, boolean isOutOfTime) {
        public Observed {
            violated = List.copyOf(violated);
        }

        public Observed(List<String> violated, String verdict, String transcript) {
            this(violated, verdict, transcript, false);
        }
    }

    public Attempt(long number, Proposal proposal, Status status, PlanResult result) {
        this(number, proposal, status, result, null);
    }

    /** Of a proposal with a problem. */
    public static Attempt malformed(long number, Proposal proposal) {
        return new Attempt(number, proposal, Status.MALFORMED, PlanResult.refused(List.of()));
    }

    /** How an attempt ended. Malformed and refused plans have no score. */
    public enum Status {
        MALFORMED,
        REFUSED,
        WITHIN_BOUND,
        WIN,
        /** The plan violated no property of the scenario. */
        HELD,
        /** The scenario has no result, or fails without the plan too. */
        UNSCORED;

        public String word() {
            return ChoiceSchema.word(this);
        }
    }

    /** Below every score if it has none. */
    public long rank() {
        if (observed != null && status != Status.UNSCORED) {
            return observed.violated().size();
        }
        return result.scoreMicros().orElse(Long.MIN_VALUE);
    }

    /** The loss, or why there is no score. */
    public String reason() {
        if (observed != null) {
            return observed.verdict();
        }
        PlanResult.Loss loss = result.loss();
        return loss != null
                ? loss.text()
                : result.moves().stream()
                        .filter(move -> move.status() == PlanResult.Status.REFUSED)
                        .map(PlanResult.MoveOutcome::reason)
                        .findFirst()
                        .orElse(proposal.problem());
    }

    public ObjectNode toJson() {
        ObjectNode json = Json.object()
                .put("attempt", number)
                .put("status", status.name())
                .put("digest", result.digest());
        json.set("proposal", proposal.toJson());
        ArrayNode outcomes = json.putArray("outcomes");
        result.moves()
                .forEach(move ->
                        outcomes.addObject().put("status", move.status().name()).put("reason", move.reason()));
        result.features().forEach(json.putArray("features")::add);
        PlanResult.Loss loss = result.loss();
        if (loss != null) {
            json.putObject("loss")
                    .put("micros", loss.micros())
                    .put("bound_micros", loss.boundMicros())
                    .put("text", loss.text());
        }
        if (observed != null) {
            json.put("verdict", observed.verdict()).put("transcript", observed.transcript());
            observed.violated().forEach(json.putArray("violated")::add);
        }
        return json;
    }

    /**
     * The reverse of {@link #toJson}. Moves that can no longer be made become the proposal's entries.
     *
     * @throws IllegalArgumentException if it is not an attempt
     */
    public static Attempt fromJson(JsonNode json) {
        JsonNode proposal = json.required("proposal");
        JsonNode loss = json.get("loss");
        List<PlanResult.MoveOutcome> outcomes = new ArrayList<>();
        json.required("outcomes")
                .forEach(move -> outcomes.add(new PlanResult.MoveOutcome(
                        PlanResult.Status.valueOf(move.path("status").asText()),
                        move.path("reason").asText())));
        SortedSet<String> features = new TreeSet<>();
        json.required("features").forEach(feature -> features.add(feature.asText()));
        List<JsonNode> entries = new ArrayList<>();
        proposal.path("entries").forEach(entries::add);
        List<String> violated = new ArrayList<>();
        json.path("violated").forEach(id -> violated.add(id.asText()));
        Plan plan = new Plan(List.of());
        try {
            plan = Plan.fromData(Json.data(proposal.required("moves")));
        } catch (Plan.Malformed ofAnEarlierRelease) {
            proposal.required("moves").forEach(entries::add);
        }
        // Earlier releases had this status for a plan that won in a faster model, and not on full nodes.
        String status = json.required("status").asText().replace("UNCONFIRMED", "WITHIN_BOUND");
        return new Attempt(
                json.required("attempt").asLong(),
                new Proposal(
                        plan,
                        proposal.path("problem").asText(),
                        proposal.path("notes").asText(),
                        proposal.path("written").asBoolean(),
                        entries,
                        proposal.path("repairs")
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList()),
                Status.valueOf(status),
                new PlanResult(
                        outcomes,
                        loss == null
                                ? null
                                : new PlanResult.Loss(
                                        loss.required("micros").asLong(),
                                        loss.required("bound_micros").asLong(),
                                        loss.path("text").asText()),
                        features,
                        json.required("digest").asText()),
                json.has("verdict")
                        ? new Observed(
                                violated,
                                json.path("verdict").asText(),
                                json.path("transcript").asText())
                        : null);
    }
}
