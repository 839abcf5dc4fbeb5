package io.omerta.protocol.language.model;

import io.omerta.protocol.language.source.Span;
import org.apiguardian.api.API;

/**
 * A state.
 *
 * @param idle whether the actor may wait here for ever
 * @param description for people, possibly empty
 */
@API(status = API.Status.STABLE)
public record StateModel(String name, boolean initial, boolean terminal, boolean idle, String description, Span span) {

    public StateModel {
        name = name.intern(); // compared with literals at every step
    }
}
