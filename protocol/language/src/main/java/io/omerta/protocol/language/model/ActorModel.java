package io.omerta.protocol.language.model;

import io.omerta.protocol.language.source.Span;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The machine of one role.
 *
 * @param variables its store, in order of slots
 * @param states in declared order, exactly one of them initial
 * @param transitions in declared order
 * @param deferrals as declared, one for each state and message; what is not declared follows the general rule
 * @param description for people, possibly empty
 */
@API(status = API.Status.STABLE)
public record ActorModel(
        String name,
        List<VariableModel> variables,
        List<StateModel> states,
        List<TriggerModel> triggers,
        List<TransitionModel> transitions,
        List<DeferralModel> deferrals,
        String description,
        Span span) {
    /** The field of a view that holds the name of the state. */
    public static final String VIEW_STATE = "state";

    /** The field of a view that holds the identity. */
    public static final String VIEW_PEER = "peer_id";

    /** The last field of a view: whether the node is up. An actor with a variable of this name has only the variable. */
    public static final String VIEW_UP = "up";

    /** Place of the first variable in the {@link #view}: before it are the state and the identity. */
    public static final int FIRST_VARIABLE = 2;

    public ActorModel {
        name = name.intern(); // a key of maps that properties read at many steps
        variables = List.copyOf(variables);
        states = List.copyOf(states);
        triggers = List.copyOf(triggers);
        transitions = List.copyOf(transitions);
        deferrals = List.copyOf(deferrals);
    }

    /** The type of the states, whose members properties write as {@code Actor.STATE}. */
    public Type.EnumOf stateType() {
        return new Type.EnumOf(name, states.stream().map(StateModel::name).toList());
    }

    /** What properties see of an instance: its state, its identity, its variables, then whether it is up. */
    public RecordModel view() {
        List<FieldModel> fields = new ArrayList<>();
        fields.add(new FieldModel(VIEW_STATE, stateType(), false, span));
        fields.add(new FieldModel(VIEW_PEER, Type.Scalar.PEER_ID, false, span));
        for (VariableModel variable : variables) {
            fields.add(new FieldModel(variable.name(), variable.type(), true, variable.span()));
        }
        if (hasUpField()) {
            fields.add(new FieldModel(VIEW_UP, Type.Scalar.BOOL, false, span));
        }
        return RecordModel.of(name, fields, span);
    }

    /** Whether the view has {@link #VIEW_UP} after the variables. */
    public boolean hasUpField() {
        return variables.stream().noneMatch(variable -> variable.name().equals(VIEW_UP));
    }
}
