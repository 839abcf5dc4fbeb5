package io.omerta.sim.block;

import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.TimeWeightedMean;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A place for things, oldest first out. Who finds it empty waits until somebody brings something, who finds it full until somebody
 * takes something.
 *
 * <p>Observes {@code NAME.wait}, its percentiles and {@code NAME.line} of those who take, and {@code NAME.stock}.
 */
public final class Store implements Block {
    private final BlockModel model;
    private final String name;
    private final int room;
    private final ArrayDeque<Object> things = new ArrayDeque<>();
    private final Line takers;
    private final ArrayDeque<Visitor> bringers = new ArrayDeque<>();
    private final TimeWeightedMean stock;

    Store(BlockModel model, String name, int room) {
        if (room < 1) {
            throw new IllegalArgumentException("store " + name + " needs a capacity of at least 1, but has " + room);
        }
        this.model = model;
        this.name = name;
        this.room = room;
        this.takers = new Line(model);
        this.stock = new TimeWeightedMean(model.now(), 0);
    }

    @Override
    public String name() {
        return name;
    }

    /** How many things are in it. */
    public int stock() {
        return things.size();
    }

    @Override
    public int waiting() {
        return takers.length() + bringers.size();
    }

    /** Whether the visitor has left what it carries; if not, it waits. */
    boolean put(Visitor visitor) {
        if (things.size() == room) {
            bringers.add(visitor);
            return false;
        }
        keep(carried(visitor));
        serve();
        return true;
    }

    private static Object carried(Visitor visitor) {
        Object thing = visitor.item();
        visitor.carry(null);
        return thing == null ? visitor : thing;
    }

    private void keep(Object thing) {
        things.add(thing);
        stock.update(model.now(), things.size());
    }

    /** Whether the visitor has something; if not, it waits. */
    boolean get(Visitor visitor) {
        takers.add(visitor);
        serve();
        return false;
    }

    /** Lets go on who can: takers as long as there is something, then bringers as long as there is room. */
    private void serve() {
        while (!takers.isEmpty() && !things.isEmpty()) {
            Visitor taker = takers.leave();
            taker.carry(things.remove());
            stock.update(model.now(), things.size());
            model.goOn(taker);
            if (!bringers.isEmpty()) {
                Visitor bringer = bringers.remove();
                keep(carried(bringer));
                model.goOn(bringer);
            }
        }
    }

    @Override
    public void restart() {
        takers.restart();
        stock.restart(model.now());
    }

    @Override
    public List<Observation> observations() {
        List<Observation> all = new ArrayList<>(takers.observations(name));
        all.add(new Observation(name + ".stock", "mean number of items in " + name, "", stock.mean(model.now())));
        all.addAll(takers.percentiles(name));
        return all;
    }
}
