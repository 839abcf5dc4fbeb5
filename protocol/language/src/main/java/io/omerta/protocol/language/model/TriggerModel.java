package io.omerta.protocol.language.model;

import io.omerta.protocol.language.source.Span;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A command of the actor's own host.
 *
 * @param states places of the states that accept it
 * @param description for people, possibly empty
 */
@API(status = API.Status.STABLE)
public record TriggerModel(
        String name, List<VariableModel> parameters, List<Integer> states, String description, Span span) {
    public TriggerModel {
        parameters = List.copyOf(parameters);
        states = List.copyOf(states);
    }
}
