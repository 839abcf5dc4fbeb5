package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.StateModel;
import java.util.List;
import java.util.function.Predicate;

/**
 * The steps of one role that somebody wants to see: those that do any of these things. A machine's first step is an arrival and
 * sets all its variables.
 *
 * @param arrival whether it matters that a machine comes into a state
 * @param departure whether it matters that it leaves one
 * @param variables that the step sets
 */
public record Interest(
        Predicate<StateModel> arrival,
        Predicate<StateModel> departure,
        List<String> variables,
        List<Occasion> occasions) {

    public enum Occasion {
        EVERY_STEP,
        FIRST_STEP,
        TRIGGER,
        FAULT
    }

    public static final Interest NONE = new Interest(state -> false, state -> false, List.of(), List.of());
    public static final Interest ALL = NONE.andOn(Occasion.EVERY_STEP);
    public static final Interest ARRIVALS = arrivals(state -> true);

    public static Interest arrivals(Predicate<StateModel> in) {
        return new Interest(in, NONE.departure, List.of(), List.of());
    }

    public static Interest arrivalsIn(String... states) {
        return arrivals(state -> List.of(states).contains(state.name()));
    }

    public Interest andLeaving(Predicate<StateModel> states) {
        return new Interest(arrival, states, variables, occasions);
    }

    public Interest andSetting(List<String> names) {
        return new Interest(arrival, departure, names, occasions);
    }

    public Interest andOn(Occasion... these) {
        return new Interest(arrival, departure, variables, List.of(these));
    }
}
