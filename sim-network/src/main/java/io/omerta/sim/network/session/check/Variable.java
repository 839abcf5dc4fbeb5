package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.VariableModel;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.wire.Value;
import java.util.Arrays;
import java.util.List;

/** A variable that machines of several actors have by one name. Its place is looked for once for each actor. */
final class Variable {
    private static final int NONE = -1;

    private final String name;
    private ActorModel[] actors = {};
    private int[] places = {};

    Variable(String name) {
        this.name = name;
    }

    /** Its value, absent if it has none or there is no such variable. */
    Value in(MachineView machine) {
        int place = place(machine.actor());
        return place == NONE ? Value.Absent.INSTANCE : machine.variable(place);
    }

    /** Whether a step changed it. */
    boolean isSetBy(SessionStep step) {
        MachineView before = step.before();
        if (before == null) {
            return true;
        }
        int place = place(before.actor());
        return place != NONE
                && !Value.areEqual(before.variable(place), step.machine().variable(place));
    }

    @SuppressWarnings("ReferenceEquality") // all machines of one actor share its model
    private int place(ActorModel actor) {
        for (int i = 0; i < actors.length; i++) {
            if (actors[i] == actor) {
                return places[i];
            }
        }
        actors = Arrays.copyOf(actors, actors.length + 1);
        places = Arrays.copyOf(places, actors.length);
        actors[actors.length - 1] = actor;
        places[actors.length - 1] = placeByName(actor.variables());
        return places[actors.length - 1];
    }

    private int placeByName(List<VariableModel> variables) {
        for (int place = 0; place < variables.size(); place++) {
            if (variables.get(place).name().equals(name)) {
                return place;
            }
        }
        return NONE;
    }
}
