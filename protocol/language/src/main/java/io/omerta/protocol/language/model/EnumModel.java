package io.omerta.protocol.language.model;

import io.omerta.protocol.language.source.Span;
import org.apiguardian.api.API;

/**
 * A declared enum.
 *
 * @param description for people, possibly empty
 */
@API(status = API.Status.STABLE)
public record EnumModel(Type.EnumOf type, String description, Span span) {
    public String name() {
        return type.name();
    }
}
