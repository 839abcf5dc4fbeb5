package io.omerta.node.swarm;

import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Spreads a job's VMs over providers, and backs off from those whose VMs fail. Guarded by its {@link Job}. */
final class ProviderChoice {
    private static final int BACKOFF_TICKS = 30;
    private static final int DOUBLINGS_MAX = 5;

    private record Backoff(int failures, long untilNanos) {}

    private final Map<PeerId, Backoff> backoffs = new HashMap<>();
    private final long backoffNanos;
    private String lackOfMoney = "";

    ProviderChoice(long tickMillis) {
        this.backoffNanos = TimeUnit.MILLISECONDS.toNanos(BACKOFF_TICKS * tickMillis);
    }

    /** The affordable place with a free VM where the job has the fewest. */
    Fleet.@Nullable Place best(
            List<Fleet.Place> places, long microsMax, List<Fleet.Place> renting, List<Fleet.Machine> machines) {
        List<PeerId> coming = renting.stream().map(Fleet.Place::provider).toList();
        List<PeerId> used = Stream.concat(coming.stream(), machines.stream().map(Fleet.Machine::provider))
                .toList();
        return places.stream()
                .filter(place -> place.micros() <= microsMax && !isAvoided(place.provider()))
                .filter(place -> place.free() > Collections.frequency(coming, place.provider()))
                .min(Comparator.comparingInt(place -> Collections.frequency(used, place.provider())))
                .orElse(null);
    }

    /** Why no place is taken, apart from the spending limit. */
    String whyNone(List<Fleet.Place> places) {
        if (places.isEmpty()) {
            return "no reachable peer offers suitable VMs";
        }
        if (!lackOfMoney.isEmpty()) {
            return "waiting for money: " + lackOfMoney;
        }
        return places.stream().anyMatch(place -> place.free() > 0 && isAvoided(place.provider()))
                ? "a provider whose VM was lost is asked again in a while"
                : "all suitable VMs are taken";
    }

    void rented() {
        lackOfMoney = "";
    }

    void notRented(PeerId provider, Exception cause) {
        lackOfMoney = cause instanceof Fleet.NoMoneyException ? String.valueOf(cause.getMessage()) : "";
        if (!lackOfMoney.isEmpty()) {
            backoffs.remove(provider); // not its fault, so the pause does not grow
        }
        backOff(provider);
    }

    void backOff(PeerId provider) {
        int failures = backoffs.getOrDefault(provider, new Backoff(0, 0)).failures();
        backoffs.put(
                provider,
                new Backoff(failures + 1, System.nanoTime() + (backoffNanos << Math.min(failures, DOUBLINGS_MAX))));
    }

    private boolean isAvoided(PeerId provider) {
        Backoff backoff = backoffs.get(provider);
        return backoff != null && backoff.untilNanos() - System.nanoTime() >= 0;
    }
}
