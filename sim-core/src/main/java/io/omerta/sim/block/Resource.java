package io.omerta.sim.block;

import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.TimeWeightedMean;
import java.util.ArrayList;
import java.util.List;

/**
 * A number of equal units, such as tellers or beds, that visitors take and give back. Who finds too few waits in a line, and
 * nobody overtakes.
 *
 * <p>Observes {@code NAME.wait} and its percentiles ({@code NAME.wait_p50}, p90, p95, p99), {@code NAME.line} and {@code NAME.busy}, the share of the units that are taken.
 */
public final class Resource implements Block {
    private final BlockModel model;
    private final String name;
    private final int units;
    private final Line line;
    private final TimeWeightedMean busy;
    private int taken;

    Resource(BlockModel model, String name, int units) {
        if (units < 1) {
            throw new IllegalArgumentException("resource " + name + " needs at least 1 unit, but has " + units);
        }
        this.model = model;
        this.name = name;
        this.units = units;
        this.line = new Line(model);
        this.busy = new TimeWeightedMean(model.now(), 0);
    }

    @Override
    public String name() {
        return name;
    }

    /** Units that are not taken. */
    public int free() {
        return units - taken;
    }

    @Override
    public int waiting() {
        return line.length();
    }

    /** Whether the visitor has its units; if not, it waits. */
    boolean take(Visitor visitor, int wanted) {
        if (wanted < 0) {
            throw new IllegalArgumentException(
                    wanted + " units of " + name + " were requested; the number must not be negative");
        }
        if (wanted > units) {
            throw new IllegalArgumentException(
                    wanted + " units of " + name + " were requested, but there are only " + units);
        }
        if (line.isEmpty() && wanted <= free()) {
            line.pass();
            hold(wanted);
            return true;
        }
        visitor.wanted = wanted;
        line.add(visitor);
        return false;
    }

    void giveBack(int given) {
        if (given > taken) {
            throw new IllegalStateException(
                    given + " units of " + name + " were released, but only " + taken + " were acquired");
        }
        hold(-given);
        while (!line.isEmpty() && line.first().wanted <= free()) {
            Visitor next = line.leave();
            hold(next.wanted);
            model.goOn(next);
        }
    }

    private void hold(int more) {
        taken += more;
        busy.update(model.now(), taken);
    }

    @Override
    public void restart() {
        line.restart();
        busy.restart(model.now());
    }

    @Override
    public List<Observation> observations() {
        List<Observation> all = new ArrayList<>(line.observations(name));
        all.add(Observation.share(name + ".busy", "share of " + name + " in use", busy.mean(model.now()) / units));
        all.addAll(line.percentiles(name));
        return all;
    }
}
