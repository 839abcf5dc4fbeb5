package io.omerta.scenarios.trader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks a model or program for settings, again and again. An answer that cannot be used changes nothing, and is counted.
 *
 * @param <T> what it sets
 */
final class Answers<T> {
    static final String NOTES = "notes";

    /** After so many late answers and no other, a run does not wait out the timeout of each further decision. */
    private static final int SILENCES_MAX = 3;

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
    private Decision<T> latest;

    /** In a row, from the first decision. */
    private int lateAnswers;

    Answers(Planner planner, T first, Reader<T> reader) {
        this.planner = planner;
        this.reader = reader;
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

    /** @param situation gets the latest notes and problem */
    void ask(int day, ObjectNode situation) {
        latest = decide(day, situation.put(NOTES, latest.notes()).put("problem", latest.problem()));
        decisions.add(latest);
    }

    private Decision<T> decide(int day, ObjectNode situation) {
        if (lateAnswers == SILENCES_MAX) {
            return new Decision<>(
                    day, latest.settings(), "", "not asked, since its first " + SILENCES_MAX + " answers were late");
        }
        try {
            JsonNode answer = planner.answer(situation);
            T settings = reader.read(answer, latest.settings());
            if (answer.size() == (answer.has(NOTES) ? 1 : 0)) {
                throw new StrategyJson.Illegal("the answer sets nothing; to keep the strategy, answer with it");
            }
            return new Decision<>(day, settings, notes(answer.path(NOTES)), "");
        } catch (StrategyJson.Illegal unusable) {
            if (planner.wasLate() && lateAnswers == decisions.size()) {
                lateAnswers++;
            }
            planner.rejected();
            return new Decision<>(day, latest.settings(), latest.notes(), String.valueOf(unusable.getMessage()));
        }
    }

    private String notes(JsonNode given) throws StrategyJson.Illegal {
        if (given.isMissingNode()) {
            return latest.notes();
        }
        String text = given.asText();
        if (!given.isTextual() || text.codePointCount(0, text.length()) > planner.notesMax()) {
            throw new StrategyJson.Illegal("notes must be a text of at most " + planner.notesMax() + " characters");
        }
        return text;
    }
}
