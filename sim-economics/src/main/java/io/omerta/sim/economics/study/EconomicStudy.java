package io.omerta.sim.economics.study;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.ReplicationModel;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** A study of the economy: its parameters, and how one replication of it is made. Immutable. */
@API(status = API.Status.STABLE)
public interface EconomicStudy {
    /** Name of the kind, as {@code economy.type} of a scenario gives it. */
    String type();

    /** When something begins or ends that its parameters put on certain days, such as an attack. */
    default List<Episode> episodes() {
        return List.of();
    }

    /** A sentence for each setting that it was given and will not read; the user is warned of them. */
    default List<String> idleSettings() {
        return List.of();
    }

    /**
     * A low estimate of the heap that one replication needs.
     *
     * @param cause what fills it, as a clause
     * @param cheaper what to use instead
     */
    @API(status = API.Status.STABLE)
    record Heap(double bytes, String cause, String cheaper) {}

    /** So that a run which cannot fit is refused before it starts. */
    default Optional<Heap> heap() {
        return Optional.empty();
    }

    /** The model of one replication; everything in it follows from this study and the streams. */
    ReplicationModel model(EventKernel kernel, RandomStreams streams);
}
