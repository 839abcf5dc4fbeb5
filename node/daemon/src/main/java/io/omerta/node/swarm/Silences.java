package io.omerta.node.swarm;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Decides when a machine that does not answer is given up: only while providers do answer. Otherwise it is more likely this node that
 * has no network, and no other machine is to be had either. Time is counted in the ticks of a job, two to a second.
 */
final class Silences {
    /** With the time that a machine takes to count as silent, this makes a minute. */
    static final int PATIENCE_TICKS = 50;

    /** When the network is back, a provider is dialled within 75 s; then a receipt and a probe have to get through. */
    static final int RETURN_TICKS = 240;

    private static final int ASK_TICKS = 10;

    private final Fleet fleet;
    private final Consumer<String> say;
    private final Map<String, Long> silentSince = new HashMap<>();
    private final Set<String> givenUp = ConcurrentHashMap.newKeySet();
    private long askAt;
    private long patientUntil;

    Silences(Fleet fleet, Consumer<String> say) {
        this.fleet = fleet;
        this.say = say;
    }

    /** To be called again and again, by one thread. */
    void look(List<Fleet.Machine> machines, long tick) throws IOException {
        List<String> silent = machines.stream()
                .filter(Fleet.Machine::isSilent)
                .map(Fleet.Machine::id)
                .toList();
        silentSince.keySet().retainAll(silent);
        silent.forEach(id -> silentSince.putIfAbsent(id, tick));
        if (silent.isEmpty() || tick < askAt) {
            return;
        }
        askAt = tick + ASK_TICKS;
        if (fleet.places().isEmpty()) {
            if (tick >= patientUntil) {
                say.accept("no provider can be reached; waiting for the silent VMs");
            }
            patientUntil = tick + RETURN_TICKS;
        } else if (tick >= patientUntil) {
            silentSince.forEach((id, since) -> {
                if (tick - since >= PATIENCE_TICKS) {
                    givenUp.add(id);
                }
            });
        }
    }

    /** Why a machine cannot be used any more, or an empty text. For any thread. */
    String trouble(Fleet.Machine machine) {
        String own = machine.trouble();
        return own.isEmpty() && givenUp.contains(machine.id()) ? "it has not answered for a minute" : own;
    }
}
