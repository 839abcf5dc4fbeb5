package io.omerta.sim.block;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.law.Sampler;
import io.omerta.sim.stats.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What visitors do, step by step. Made by {@link BlockModel#steps}; each method adds a step and gives the steps back.
 *
 * <p>Observes {@code NAME.time}, from the first step to the last, its percentiles ({@code NAME.time_p50}, p90, p95, p99), and {@code NAME.done}, how many came so far.
 */
public final class Steps implements Block {
    /** One step; false if the visitor has to wait, for somebody who lets it go on. */
    interface Step {
        boolean take(Visitor visitor);
    }

    private final BlockModel model;
    private final String name;
    private final List<Step> steps = new ArrayList<>();
    private Durations times = new Durations();
    private long underWay;

    /** How many streams of arrivals lead here. */
    int arrivals;

    Steps(BlockModel model, String name) {
        this.model = model;
        this.name = name;
    }

    @Override
    public String name() {
        return name;
    }

    private Steps add(Step step) {
        steps.add(step);
        return this;
    }

    /** Lets time pass, by a law of nanoseconds. */
    public Steps delay(Sampler nanos) {
        RandomStream stream = model.streams().stream(name, steps.size());
        return add(visitor -> model.wait(visitor, nanos, stream));
    }

    /** Takes a unit of a resource, when there is one. */
    public Steps take(Resource resource) {
        return take(resource, 1);
    }

    /** Takes some units of a resource together, when there are enough. */
    public Steps take(Resource resource, int units) {
        return add(visitor -> resource.take(visitor, units));
    }

    /** Gives a unit back. */
    public Steps giveBack(Resource resource) {
        return giveBack(resource, 1);
    }

    /** Gives some units back. */
    public Steps giveBack(Resource resource, int units) {
        return run(visitor -> resource.giveBack(units));
    }

    /** Waits for a server, is served, and leaves it. */
    public Steps serve(Server server) {
        return take(server.units())
                .add(visitor -> model.wait(visitor, server.service(), server.stream()))
                .giveBack(server.units());
    }

    /** Leaves what it carries in a store, when there is room; who carries nothing leaves itself as a mark. */
    public Steps put(Store store) {
        return add(store::put);
    }

    /** Takes the oldest thing out of a store, when there is one, and carries it. */
    public Steps get(Store store) {
        return add(store::get);
    }

    /** Does anything else, without taking time. */
    public Steps run(Consumer<Visitor> action) {
        return add(visitor -> {
            action.accept(visitor);
            return true;
        });
    }

    /** Begins again as long as a condition holds. Steps that take no time must not be repeated for ever. */
    public Steps repeatWhile(Predicate<Visitor> condition) {
        return run(visitor -> {
            if (condition.test(visitor)) {
                visitor.next = 0;
            }
        });
    }

    /** Leaves out the next steps unless a condition holds, as many as are given. */
    public Steps onlyIf(Predicate<Visitor> condition, Consumer<Steps> then) {
        int place = steps.size();
        steps.add(visitor -> true);
        then.accept(this);
        int end = steps.size();
        steps.set(place, visitor -> {
            if (!condition.test(visitor)) {
                visitor.next = end;
            }
            return true;
        });
        return this;
    }

    /** Takes steps until one has to wait, or until the last. */
    void walk(Visitor visitor) {
        underWay += visitor.next == 0 ? 1 : 0; // who has waited is past the first step
        while (visitor.next < steps.size()) {
            if (!steps.get(visitor.next++).take(visitor)) {
                return;
            }
        }
        underWay--;
        times.add(model.now() - visitor.bornNanos());
    }

    @Override
    public int waiting() {
        return -1;
    }

    @Override
    public void restart() {
        times = new Durations();
    }

    @Override
    public List<Observation> observations() {
        String what = "time of " + name + " from the first step to the last";
        List<Observation> all = new ArrayList<>();
        all.add(Observation.count(name + ".done", "visits of " + name + " completed", times.count()));
        all.add(times.mean(name + ".time", what, underWay));
        all.addAll(times.percentiles(name + ".time", what, underWay));
        return all;
    }
}
