package io.omerta.scenarios.workload;

import io.omerta.scenarios.model.Scenario;
import org.apiguardian.api.API;

/** A workload with moves of its own for {@code omerta hunt} and {@code omerta redteam}. Others are attacked with faults alone. */
@API(status = API.Status.STABLE)
public interface Attackable {
    /** @param scenario has this workload; this is asked often, so it must be cheap */
    Attacker attacker(Scenario scenario);
}
