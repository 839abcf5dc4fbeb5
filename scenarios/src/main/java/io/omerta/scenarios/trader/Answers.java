package io.omerta.scenarios.trader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.asking.Dialogue;
import io.omerta.scenarios.asking.Planner;
import io.omerta.scenarios.asking.Unusable;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks a model or program for settings, again and again. An answer that cannot be used changes nothing, and is counted.
 *
 * @param <T> what it sets
 */
final class Answers<T> {
    static final String NOTES = Dialogue.NOTES;

    /**
     * What holds from a day on.
     *
     * @param problem why the answer was not used, or ""
     */
    record Decision<T>(int day, T settings, String notes, String problem) {}

    interface Reader<T> {
        /** @param base has the settings that the answer leaves out */
        T read(JsonNode answer, T base) throws StrategyJson.Illegal;
    }

    final Planner planner;
    final List<Decision<T>> decisions = new ArrayList<>();

    private final Reader<T> reader;
    private final Dialogue dialogue;
    private Decision<T> latest;

    Answers(Planner planner, T first, Reader<T> reader) {
        this.planner = planner;
        this.reader = reader;
        this.dialogue = new Dialogue(planner, Dialogue.Patience.FIRST_ANSWERS);
        this.latest = new Decision<>(0, first, "", "");
    }

    Decision<T> latest() {
        return latest;
    }

    List<Decision<T>> unusable() {
        return decisions.stream()
                .filter(decision -> !decision.problem().isEmpty())
                .toList();
    }

    void ask(int day, ObjectNode situation) {
        T settings = latest.settings();
        try {
            settings = dialogue.ask(situation, this::read);
        } catch (Unusable unusable) {
            planner.rejected();
        }
        latest = new Decision<>(day, settings, dialogue.notes(), dialogue.problem());
        decisions.add(latest);
    }

    private T read(JsonNode answer) throws Unusable {
        T settings = reader.read(answer, latest.settings());
        if (answer.size() == (answer.has(NOTES) ? 1 : 0)) {
            throw new Unusable("the answer sets nothing; to keep the strategy, answer with it");
        }
        return settings;
    }
}
