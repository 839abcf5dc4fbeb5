package io.omerta.sim.block;

import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.Tally;
import io.omerta.sim.stats.TimeWeightedMean;
import java.util.ArrayDeque;
import java.util.List;

/** Visitors who wait, first come first served, with how many they were and how long it took them. */
final class Line {
    private final BlockModel model;
    private final ArrayDeque<Visitor> waiting = new ArrayDeque<>();
    private final TimeWeightedMean length;
    private Tally waits = new Tally();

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
        waits.add((model.now() - visitor.waitingSinceNanos) / 1e9);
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
        waits = new Tally();
    }

    List<Observation> observations(String name) {
        return List.of(
                new Observation(
                                name + ".wait",
                                "mean wait for " + name,
                                "s",
                                waits.count() == 0 ? Double.NaN : waits.mean())
                        .ofFinished(waits.count(), waits.count() + waiting.size()),
                new Observation(name + ".line", "mean number who wait for " + name, "", length.mean(model.now())));
    }
}
