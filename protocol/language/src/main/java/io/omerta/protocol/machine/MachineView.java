package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.StateModel;
import io.omerta.protocol.language.model.VariableModel;
import io.omerta.protocol.wire.Value;
import java.util.List;
import org.apiguardian.api.API;

/** The state and the variables of a machine, to look at. They may change with its next step: who keeps them takes {@link #configuration}. */
@API(status = API.Status.STABLE)
public interface MachineView {
    ActorModel actor();

    StateModel state();

    /** Place of the state among those of the actor. */
    int stateNumber();

    /** The value of a variable, {@link Value.Absent} for {@code null}. */
    Value variable(int slot);

    /** The value of a variable by its name, absent if it has none or there is no such variable. */
    default Value variable(String name) {
        List<VariableModel> variables = actor().variables();
        for (int slot = 0; slot < variables.size(); slot++) {
            if (variables.get(slot).name().equals(name)) {
                return variable(slot);
            }
        }
        return Value.Absent.INSTANCE;
    }

    /** All of the machine as it is now, as a value. */
    Configuration configuration();
}
