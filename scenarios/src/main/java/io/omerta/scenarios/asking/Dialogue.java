package io.omerta.scenarios.asking;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Puts questions to one {@link Planner}. Each carries its latest notes, and why its last answer was not used. */
public final class Dialogue {
    public static final String NOTES = "notes";

    /** After so many late answers, a run does not wait out the timeout of each further question. */
    private static final int SILENCES_MAX = 3;

    /** Which late answers end the questions. */
    public enum Patience {
        /** The first ones, for a planner that is asked seldom. */
        FIRST_ANSWERS("its first " + SILENCES_MAX + " answers"),
        IN_A_ROW(SILENCES_MAX + " answers in a row");

        private final String words;

        Patience(String words) {
            this.words = words;
        }
    }

    public interface Reader<T> {
        T read(JsonNode answer) throws Unusable;
    }

    private final Planner planner;
    private final Patience patience;
    private long asked;
    private int silences;
    private String notes = "";
    private String problem = "";

    public Dialogue(Planner planner, Patience patience) {
        this.planner = planner;
        this.patience = patience;
    }

    public String notes() {
        return notes;
    }

    /** Why the last answer was not used, or "". */
    public String problem() {
        return problem;
    }

    /** The last answer could be read, and is not used all the same. */
    public void decline(String why) {
        problem = why;
    }

    /** @param situation gets the notes and the problem */
    public <T> T ask(ObjectNode situation, Reader<T> reader) throws Unusable {
        try {
            JsonNode answer = answer(situation.put(NOTES, notes).put("problem", problem));
            T read = reader.read(answer);
            notes = notesOf(answer.path(NOTES));
            problem = "";
            return read;
        } catch (Unusable unusable) {
            problem = String.valueOf(unusable.getMessage());
            throw unusable;
        }
    }

    private JsonNode answer(ObjectNode question) throws Unusable {
        if (silences == SILENCES_MAX) {
            throw new Unusable("not asked, since " + patience.words + " were late");
        }
        try {
            return planner.answer(question);
        } finally {
            silences = planner.wasLate() && (patience == Patience.IN_A_ROW || silences == asked) ? silences + 1 : 0;
            asked++;
        }
    }

    private String notesOf(JsonNode given) throws Unusable {
        if (given.isMissingNode()) {
            return notes;
        }
        String text = given.asText();
        if (!given.isTextual() || text.codePointCount(0, text.length()) > planner.notesMax()) {
            throw new Unusable("notes must be a text of at most " + planner.notesMax() + " characters");
        }
        return text;
    }
}
