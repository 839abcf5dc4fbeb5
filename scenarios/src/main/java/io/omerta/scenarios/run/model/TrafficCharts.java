package io.omerta.scenarios.run.model;

import io.omerta.sim.study.Panel;

/** A model that knows its traffic better than the network does, as when frames of many kinds travel as one kind of message. */
public interface TrafficCharts {
    /** A chart of the network, or a better one in its place. */
    Panel refine(Panel ofNetwork);

    /** The warm-up has ended, which applies to the network's charts even if the model measures from the start. */
    void restartTrafficCharts();
}
