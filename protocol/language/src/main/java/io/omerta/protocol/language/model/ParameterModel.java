package io.omerta.protocol.language.model;

import io.omerta.protocol.language.source.Span;
import io.omerta.protocol.wire.Value;
import org.apiguardian.api.API;

/**
 * A constant of the transaction. Its value may be replaced when the transaction is compiled, by one of the same type.
 *
 * @param value of the type; a duration is an integer of milliseconds
 * @param unit as written, possibly empty
 * @param description for people, possibly empty
 * @param follows name of the parameter whose value it has, also if that is replaced; or empty
 */
@API(status = API.Status.STABLE)
public record ParameterModel(
        String name, Type type, Value value, String unit, String description, Span span, String follows) {
    /** One with a value of its own. */
    public ParameterModel(String name, Type type, Value value, String unit, String description, Span span) {
        this(name, type, value, unit, description, span, "");
    }
}
