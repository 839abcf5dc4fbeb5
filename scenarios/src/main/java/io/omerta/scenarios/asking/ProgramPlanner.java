package io.omerta.scenarios.asking;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.omerta.scenarios.program.ProgramCommand;
import io.omerta.scenarios.program.Questions;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.PeerText;
import java.util.function.BooleanSupplier;

/** Asks a program for each answer. The process starts with the first. */
public final class ProgramPlanner implements Planner {
    private static final int VERSION = 1;
    private static final int NOTES_MAX = 10_000;
    private static final int QUOTED_MAX = 60;

    private final Questions questions;
    private final ObjectNode heading;
    private boolean isOutOfStep;

    /**
     * @param event what kind of question it gets
     * @param names the further keys of every question
     * @param seed for the program's own random draws
     */
    public ProgramPlanner(
            ProgramCommand program, String event, ObjectNode names, long seed, BooleanSupplier showsErrors) {
        this.questions = new Questions(program, showsErrors);
        this.heading = Json.object()
                .put("event", event)
                .put("version", VERSION)
                .<ObjectNode>setAll(names)
                .put("seed", seed)
                .putRawValue("settings", new RawValue(program.settingsJson()));
    }

    @Override
    public JsonNode answer(ObjectNode situation) throws Unusable {
        String line;
        try {
            line = questions.ask(heading.deepCopy().setAll(situation).toString());
        } catch (Questions.Unanswered failure) {
            throw new Unusable(String.valueOf(failure.getMessage()));
        }
        try {
            return read(line);
        } catch (Unusable notJson) {
            rejected();
            throw notJson;
        }
    }

    /** The answer that a program's line is. */
    public static JsonNode read(String line) throws Unusable {
        try {
            return Json.read(line);
        } catch (JsonProcessingException notJson) {
            throw new Unusable("the program's line is not JSON: " + PeerText.plain(line, QUOTED_MAX)
                    + "; print everything but the answer to standard error");
        }
    }

    @Override
    public boolean wasLate() {
        return questions.wasLate();
    }

    /** The line may not have been meant as the answer, which would then be taken for the next one. */
    @Override
    public void rejected() {
        questions.close();
    }

    @Override
    public boolean isOutOfStep() {
        return isOutOfStep;
    }

    @Override
    public int notesMax() {
        return NOTES_MAX;
    }

    @Override
    public void close() {
        isOutOfStep |= questions.closeWithSurplus();
    }
}
