package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Which moves can follow a legal plan. A move is a JSON object with a {@code type}. */
public interface LegalMoves {
    String TYPE = "type";

    /** What can follow one plan. */
    interface Next {
        /** The types of which a move is legal now; none if the plan is full. */
        List<String> types();

        /**
         * All fields of a move. Whatever is chosen for one, the others keep a legal value.
         *
         * @param move its type and the fields that are decided, in which a null node stands for one that is left out
         */
        List<Blank> blanks(JsonNode move);
    }

    Next after(List<JsonNode> plan);

    /** For each type, all values that its fields can have in any plan. */
    Map<String, List<Blank>> widest();

    int movesMax();

    boolean mayBeEmpty();

    /** What the referee says: for each move why it is illegal, or "". */
    List<String> refusals(List<JsonNode> plan);

    /** The order in which moves must be listed. */
    default Comparator<JsonNode> order() {
        return (one, other) -> 0;
    }
}
