package io.omerta.sim.network.session;

import io.omerta.protocol.peer.Traffic;
import io.omerta.sim.stats.Observation;
import java.util.ArrayList;
import java.util.List;

/** What the full nodes of a run have sent, by the kinds of a live node's {@code /metrics}. */
final class TrafficMetrics {
    private TrafficMetrics() {}

    static List<Observation> of(Traffic sent) {
        List<Observation> all = new ArrayList<>();
        for (Traffic.Kind kind : Traffic.Kind.values()) {
            all.add(new Observation(
                    "traffic.messages." + kind.label(),
                    "messages sent: " + kind.description(),
                    "",
                    sent.messages(kind)));
            all.add(new Observation(
                    "traffic.bytes." + kind.label(), "payload sent: " + kind.description(), "B", sent.bytes(kind)));
        }
        return all;
    }
}
