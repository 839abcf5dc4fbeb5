package io.omerta.cli.swarm;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Stream;

/** Cuts a job's request down to what a retry changes. */
public final class RequestFields {
    private RequestFields() {}

    /** @param fields JSON pointers, such as {@code /machine/cpus} */
    public static ObjectNode select(ObjectNode request, Stream<String> fields) {
        ObjectNode selected = request.objectNode();
        fields.map(JsonPointer::compile)
                .filter(field -> !request.at(field).isMissingNode())
                .forEach(field ->
                        selected.withObject(field.head()).set(field.last().getMatchingProperty(), request.at(field)));
        return selected;
    }
}
