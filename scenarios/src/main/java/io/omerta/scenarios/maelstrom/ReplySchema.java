package io.omerta.scenarios.maelstrom;

import io.omerta.scenarios.program.Excerpt;
import java.util.List;

/**
 * The body of a successful reply, as Maelstrom's doc/workloads.md gives it. Its clients allow no further field.
 *
 * @param op the request's type
 * @param result the field that has the result; empty if there is none
 */
record ReplySchema(String op, String result, boolean isResultInteger) {
    private static final List<String> INTEGERS = List.of("in_reply_to", "msg_id");

    /** How a body departs from it, as the predicate of a sentence; empty if it does not. */
    String flaw(Members body) {
        if (!body.text("type").equals(op + "_ok")) {
            return "does not have the type " + op + "_ok";
        }
        if (!result.isEmpty() && !body.has(result)) {
            return "lacks the field \"" + result + "\"";
        }
        for (String name : body.names()) {
            boolean isResult = !result.isEmpty() && name.equals(result);
            if (!isResult && !name.equals("type") && !INTEGERS.contains(name)) {
                return "has the further field \"" + Excerpt.of(name) + "\"";
            }
            if ((isResult ? isResultInteger : INTEGERS.contains(name)) && !body.isInteger(name)) {
                return "has no integer as \"" + name + "\"";
            }
        }
        return "";
    }
}
