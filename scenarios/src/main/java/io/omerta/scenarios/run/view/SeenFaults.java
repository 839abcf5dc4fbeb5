package io.omerta.scenarios.run.view;

import io.omerta.reports.view.Recording;
import io.omerta.scenarios.run.model.FaultTimes;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeObserver;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Marks the faults of a replication: most for as long as they last, and those that choose a message or a step where they strike. */
final class SeenFaults {
    /** A fault with a probability may strike in every step. */
    private static final int STRIKES_MAX = 1_000;

    private final Network network;
    private final Recording recording;
    private final Map<Strikes.Sending, String> effects = new HashMap<>();
    private int strikes;

    SeenFaults(List<Fault> faults, Network network, Recording recording) {
        this.network = network;
        this.recording = recording;
        for (Fault fault : faults) {
            if (!(fault instanceof ChosenFault)) {
                recording.mark(new Recording.Mark(
                        "fault",
                        FaultTimes.label(fault) + " from " + VirtualTime.format(fault.at()),
                        fault.at(),
                        FaultTimes.end(fault)));
            }
        }
        if (faults.stream().anyMatch(ChosenFault.class::isInstance)) {
            network.conditions().triggers().observe(new Strikes(network, this::struck));
        }
    }

    private void struck(Strikes.Strike strike) {
        if (!recording.keeps(strike.nanos())) {
            return;
        }
        Strikes.Sending message = strike.message();
        String text = FaultTimes.label(strike.fault()) + " a step";
        if (message != null) {
            effects.put(message, strike.effect());
            text = message.kind() + " from " + network.population().id(message.from()) + " to "
                    + network.population().id(message.to()) + " is " + strike.effect();
        }
        if (strikes++ < STRIKES_MAX) {
            recording.mark(new Recording.Mark("fault", text, strike.nanos(), strike.nanos() + strike.delayNanos()));
        }
    }

    /** What a chosen fault has done to a message, or "". */
    String effectOn(NodeObserver.Message message) {
        return effects.getOrDefault(Strikes.Sending.of(message), "");
    }
}
