package io.omerta.scenarios.workload;

import io.omerta.scenarios.model.Scenario;
import java.util.Optional;
import org.apiguardian.api.API;

/** A workload that knows its memory in advance, so that a run which cannot fit is refused before it starts. */
@API(status = API.Status.STABLE)
public interface HeapEstimator {
    /**
     * A lower bound for the heap of one replication.
     *
     * @param cause what takes the memory, such as "each of 1,000 nodes holds the whole log"
     * @param cheaper what to run instead; it follows the word "Use"
     */
    record Need(double bytes, String cause, String cheaper) {}

    /** Empty if the need is small or unknown. */
    Optional<Need> heap(Scenario scenario);
}
