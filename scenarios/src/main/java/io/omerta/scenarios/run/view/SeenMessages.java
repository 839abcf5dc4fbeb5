package io.omerta.scenarios.run.view;

import io.omerta.reports.view.Recording;
import io.omerta.sim.network.DropReason;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NetworkObserver;
import java.util.Locale;

/** Notes every message of a network as it ends. */
record SeenMessages(Network network, Recording recording) implements NetworkObserver {
    @Override
    public void onDelivered(long timeNanos, int kind, int from, int to, int sizeBytes, long delayNanos) {
        recording.message(timeNanos - delayNanos, timeNanos, from, to, name(kind), sizeBytes, "");
    }

    @Override
    public void onDropped(long timeNanos, int kind, int from, int to, int sizeBytes, DropReason reason) {
        String why = reason.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        recording.message(timeNanos, timeNanos, from, to, name(kind), sizeBytes, why);
    }

    private String name(int kind) {
        return network.traffic().get(kind).kind();
    }
}
