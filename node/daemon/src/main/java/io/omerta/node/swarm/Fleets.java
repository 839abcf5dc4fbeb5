package io.omerta.node.swarm;

import java.io.IOException;
import java.util.List;

/** Port: the market, as all jobs of a node see it. For use by several threads. */
@FunctionalInterface
public interface Fleets {
    /**
     * What is on offer for a job.
     *
     * @param whyNone if there is no place: the reason, and who can change it
     */
    record Supply(List<Fleet.Place> places, String whyNone) {}

    /** The offers of one moment. */
    @FunctionalInterface
    interface Survey {
        Supply of(JobOrder order) throws IOException;
    }

    /** The machines of one job. */
    Fleet of(JobOrder order);

    /** Asks for offers once for all waiting jobs. */
    default Survey survey() {
        return order -> new Supply(of(order).places(), "no reachable peer offers suitable VMs");
    }

    /** The name of the provider with a short id, or an empty text. */
    default String nameOf(String provider) {
        return "";
    }
}
