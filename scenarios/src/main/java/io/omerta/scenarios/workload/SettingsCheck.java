package io.omerta.scenarios.workload;

import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.record.Warning;
import java.util.List;
import org.apiguardian.api.API;

/** A workload that warns of settings which have no effect or contradict each other. {@code validate}, {@code run} and {@code hunt} ask it. */
@API(status = API.Status.STABLE)
public interface SettingsCheck {
    /** @param scenario has this workload; asked once for each variant */
    List<Warning> warnings(Scenario scenario);
}
