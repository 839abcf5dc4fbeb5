package io.omerta.protocol.language.source;

import java.util.List;
import org.apiguardian.api.API;

/**
 * A way to mend a fault that may be applied without a person.
 *
 * @param description what it does, as an instruction: "write `and`"
 * @param edits in source order, not overlapping
 */
@API(status = API.Status.STABLE)
public record Fix(String description, List<TextEdit> edits) {
    /** Keeps its own copy of the edits. */
    public Fix {
        edits = List.copyOf(edits);
    }

    /** Whether it changes a source, and no other. */
    public boolean isWithin(Source source) {
        return !edits.isEmpty() && edits.stream().allMatch(edit -> edit.span().source() == source);
    }

    /** A fix of one replacement. */
    public static Fix replace(String description, Span span, String replacement) {
        return new Fix(description, List.of(new TextEdit(span, replacement)));
    }
}
