package io.omerta.scenarios.workload;

import io.omerta.sim.study.ReplicationModel;
import java.util.OptionalLong;
import org.apiguardian.api.API;

/** A workload that describes its own steps to {@code omerta view}. For others, the viewer takes each event of a node as a step. */
@API(status = API.Status.STABLE)
public interface Playable {
    /** Links the texts of violated checks to the steps. */
    interface Playback {
        /** For checks whose texts need no help. */
        Playback PLAIN = new Playback() {};

        /** What a check has measured, with the names that the steps use. */
        default String readable(String measured) {
            return measured;
        }

        /** The time of the last step of what that text names. A session that is stuck is found out only when the run ends. */
        default OptionalLong lastStepNanos(String measured) {
            return OptionalLong.empty();
        }

        /** When that violation has happened, for a check that judges only at the end and names no time. */
        default OptionalLong violatedNanos(String measured) {
            return OptionalLong.empty();
        }
    }

    /**
     * Makes a model report its steps. That must not change what the model does.
     *
     * @param model made by this workload, and not started yet
     */
    Playback playback(ReplicationModel model, StepLog log);
}
