package io.omerta.sim.block;

import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.TimeWeightedMean;
import java.util.ArrayDeque;
import java.util.List;

/** Visitors who wait, first come first served, with how many they were and how long it took them. */
final class Line {
    private final BlockModel model;
    private final ArrayDeque<Visitor> waiting = new ArrayDeque<>();
    private final TimeWeightedMean length;
    private Durations waits = new Durations();

    Line(BlockModel model) {
        this.model = model;
        this.length = new TimeWeightedMean(model.now(), 0);
    }

    void add(Visitor visitor) {
        visitor.waitingSinceNanos = model.now();
        waiting.add(visitor);
        length.update(model.now(), waiting.size());
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    Visitor first() {
        return waiting.element();
    }

    Visitor leave() {
        Visitor visitor = waiting.remove();
        length.update(model.now(), waiting.size());
        waits.add(model.now() - visitor.waitingSinceNanos);
        return visitor;
    }

    /** Somebody did not have to wait. */
    void pass() {
        waits.add(0);
    }

    int length() {
        return waiting.size();
    }

    void restart() {
        length.restart(model.now());
        waits = new Durations();
    }

    List<Observation> observations(String name) {
        return List.of(
                waits.mean(name + ".wait", "wait for " + name, waiting.size()),
                new Observation(name + ".line", "mean queue length for " + name, "", length.mean(model.now())));
    }

    List<Observation> percentiles(String name) {
        return waits.percentiles(name + ".wait", "wait for " + name, waiting.size());
    }
}
