package io.omerta.protocol.language.model;

import io.omerta.protocol.language.source.Span;
import org.apiguardian.api.API;

/** A variable of an actor's store, or a parameter of a trigger or function. */
@API(status = API.Status.STABLE)
public record VariableModel(String name, Type type, Span span) {
    public VariableModel {
        name = name.intern(); // compared with literals by checks
    }
}
