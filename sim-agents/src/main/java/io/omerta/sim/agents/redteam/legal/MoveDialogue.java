package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.ChatReply;
import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.llm.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Has a model enter a plan one move at a time. Each question's schema holds only the answers that are legal after the earlier ones, so
 * no server needs more than listed names and patterns. Cassettes hash the questions.
 */
public final class MoveDialogue {
    /** Follows the briefing in the system prompt. */
    public static final String INSTRUCTIONS =
            """
            You enter each plan in steps: first your notes, then one move with each answer, and at last run_plan. Call a tool, or \
            answer {"choice": {"action": TYPE, FIELD: VALUE, ...}}. Only legal values are offered. New locks and identities are named \
            for you, fields without a choice are filled in, and fields that depend on others are asked for afterwards. The word \
            default leaves an optional field out.""";

    private static final String RUN = "run_plan";
    private static final String NOTES = "notes";
    private static final int ATTEMPTS = 2;

    /** Puts a question to the model. */
    @FunctionalInterface
    public interface Model {
        /** @param attempt above 0 if the same is asked again */
        ChatReply ask(String text, List<ChatTool> tools, int attempt);
    }

    /** The model gave no legal answer, which takes a server that does not enforce schemas or cuts answers off. */
    public static final class NoAnswer extends RuntimeException {
        private static final long serialVersionUID = 1;

        NoAnswer(String message) {
            super(message);
        }
    }

    private final LegalMoves legal;
    private final Model model;
    private final List<JsonNode> plan = new ArrayList<>();
    private final List<String> dropped = new ArrayList<>();

    public MoveDialogue(LegalMoves legal, Model model) {
        this.legal = legal;
        this.model = model;
    }

    /** Asks what the model has learnt and intends; "" if it does not say. */
    public String notes(int lengthMax) {
        ObjectNode notes = Json.object().set(NOTES, Schemas.type("string").put("maxLength", lengthMax));
        return model.ask(
                        "Write your notes: what you have learnt, and the plan that you will enter next. They replace your earlier notes.",
                        List.of(new ChatTool(NOTES, "Keep notes", Schemas.object(notes))),
                        0)
                .arguments()
                .path(NOTES)
                .asText("");
    }

    /**
     * Asks for moves until the model runs the plan, or none can follow.
     *
     * @throws NoAnswer if the model twice gives no legal answer to a question
     */
    public List<JsonNode> plan() {
        boolean continues = true;
        while (continues && plan.size() + dropped.size() < legal.movesMax()) {
            continues = addMove(legal.after(plan));
        }
        return List.copyOf(plan);
    }

    /** The moves that a rule has refused which no schema shows, such as a plug-in's own. They are not in the plan. */
    public List<String> dropped() {
        return List.copyOf(dropped);
    }

    private boolean addMove(LegalMoves.Next next) {
        Map<String, List<Blank>> choices = new LinkedHashMap<>();
        next.types()
                .forEach(type ->
                        choices.put(type, single(ready(next, Json.object().put(LegalMoves.TYPE, type)))));
        if (choices.isEmpty()) {
            return false;
        }
        if (legal.mayBeEmpty() || !plan.isEmpty()) {
            choices.put(RUN, List.of());
        }
        ObjectNode chosen = ask("Choose one of " + String.join(", ", choices.keySet()) + ".", choices);
        if (chosen.path(LegalMoves.TYPE).asText().equals(RUN)) {
            return false;
        }
        for (List<Blank> open = ready(next, chosen); !open.isEmpty(); open = ready(next, chosen)) {
            if (single(open).isEmpty()) {
                Blank blank = open.get(0);
                chosen.set(
                        blank.name(),
                        blank.values().inSteps(blank.name(), (what, values) -> part(chosen, what, values)));
            } else {
                chosen.setAll(complete(chosen, "", single(open)));
            }
        }
        plan.add(withoutNulls(chosen));
        String refusal = legal.refusals(plan).get(plan.size() - 1);
        if (!refusal.isEmpty()) {
            dropped.add(plan.remove(plan.size() - 1) + " was left out: " + refusal);
        }
        return true;
    }

    /** Fills the fields without a choice, and returns those that can be asked for now. */
    private static List<Blank> ready(LegalMoves.Next next, ObjectNode move) {
        List<Blank> ready = undecided(next, move);
        for (Blank blank : ready) {
            JsonNode fixed = blank.fixed();
            if (fixed != null) {
                return ready(next, move.set(blank.name(), fixed));
            }
        }
        return ready;
    }

    /** The fields that are not decided and wait for none. */
    static List<Blank> undecided(LegalMoves.Next next, JsonNode move) {
        List<Blank> open = next.blanks(move).stream()
                .filter(blank -> !move.has(blank.name()))
                .toList();
        return open.stream()
                .filter(blank ->
                        open.stream().noneMatch(other -> blank.waitsFor().contains(other.name())))
                .toList();
    }

    private static List<Blank> single(List<Blank> blanks) {
        return blanks.stream().filter(blank -> !blank.values().needsSteps()).toList();
    }

    static ObjectNode withoutNulls(ObjectNode move) {
        return move.deepCopy().removeNulls();
    }

    private JsonNode part(ObjectNode move, String what, Values values) {
        JsonNode fixed = values.fixed();
        return fixed != null
                ? fixed
                : complete(move, " Give " + what + ".", List.of(new Blank("value", values, false)))
                        .path("value");
    }

    private ObjectNode complete(ObjectNode move, String what, List<Blank> blanks) {
        Map<String, List<Blank>> choice = new LinkedHashMap<>();
        choice.put(move.path(LegalMoves.TYPE).asText(), blanks);
        return ask(
                "Complete the move " + withoutNulls(move) + "." + what
                        + blanks.stream()
                                .map(blank -> "\n  " + blank.name() + ": " + blank.words())
                                .collect(Collectors.joining()),
                choice);
    }

    /** Returns the type that was chosen, with its fields. */
    private ObjectNode ask(String question, Map<String, List<Blank>> choices) {
        List<ChatTool> tools = new ArrayList<>();
        choices.forEach((type, blanks) -> {
            ObjectNode properties = Json.object();
            blanks.forEach(blank -> properties.set(blank.name(), blank.schema()));
            tools.add(new ChatTool(
                    type, type.equals(RUN) ? "Run the plan" : "Add this move", Schemas.object(properties)));
        });
        String text = (plan.isEmpty() ? "Your next plan has no moves yet." : "Your next plan so far:")
                + Stream.concat(plan.stream().map(JsonNode::toString), dropped.stream())
                        .map(line -> "\n  " + line)
                        .collect(Collectors.joining())
                + "\n" + question;
        String again = "";
        for (int attempt = 1; ; attempt++) {
            try {
                return read(model.ask(text + again, tools, attempt - 1), choices);
            } catch (NoAnswer illegal) {
                if (attempt == ATTEMPTS) {
                    throw illegal;
                }
                again = "\nYour answer to this could not be used: " + illegal.getMessage() + ". Answer again.";
            }
        }
    }

    private static ObjectNode read(ChatReply reply, Map<String, List<Blank>> choices) {
        if (reply.ending() != ChatReply.Ending.CHOSE) {
            throw new NoAnswer("the model " + reply.ending().words());
        }
        List<Blank> blanks = choices.get(reply.tool());
        if (blanks == null) {
            throw new NoAnswer("the action must be one of " + String.join(", ", choices.keySet()));
        }
        ObjectNode move = Json.object().put(LegalMoves.TYPE, reply.tool());
        for (Blank blank : blanks) {
            JsonNode value = blank.read(reply.arguments().path(blank.name()));
            if (value == null) {
                throw new NoAnswer("\"" + blank.name() + "\" must be " + blank.words());
            }
            move.set(blank.name(), value);
        }
        return move;
    }
}
