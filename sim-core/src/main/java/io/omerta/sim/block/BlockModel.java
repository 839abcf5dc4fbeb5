package io.omerta.sim.block;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.random.law.Sampler;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A model that is made of blocks. It can also be the model of a workload or an economic study, so that a scenario names it.
 *
 * <pre>{@code
 * Server tellers = model.server("tellers", 3, new Exponential(2 * VirtualTime.MINUTE));
 * model.arrivals(new Exponential(VirtualTime.MINUTE), model.steps("customers").serve(tellers));
 * }</pre>
 */
public final class BlockModel implements ReplicationModel {
    /** The kernel's number for whatever schedules here: events of one time happen in the order in which they were scheduled. */
    private static final int SOURCE = 1;

    /** Arrivals of one stream at one instant. */
    private static final int AT_ONCE_MAX = 1_000_000;

    private final EventKernel kernel;
    private final RandomStreams streams;
    private final List<Block> blocks = new ArrayList<>();
    private final List<Runnable> beginnings = new ArrayList<>();

    /** Who can go on now. */
    private final ArrayDeque<Visitor> ready = new ArrayDeque<>();

    private final int delayType;
    private long visitors;
    private boolean walking;

    public BlockModel(EventKernel kernel, RandomStreams streams) {
        this.kernel = kernel;
        this.streams = streams;
        this.delayType = kernel.eventType("a delay is over", (target, source, number, place, c, visitor) -> {
            if (visitor instanceof Visitor back) {
                goOn(back);
            }
        });
    }

    /** Virtual time, nanoseconds. */
    public long now() {
        return kernel.now();
    }

    public RandomStreams streams() {
        return streams;
    }

    /** A number of equal units that visitors take and give back. */
    public Resource resource(String name, int units) {
        return added(new Resource(this, name, units));
    }

    /**
     * Units that each serve one visitor at a time.
     *
     * @param service law of the service times, nanoseconds
     */
    public Server server(String name, int units, Sampler service) {
        return new Server(resource(name, units), service, streams.stream(name));
    }

    /** A place for things. */
    public Store store(String name, int room) {
        return added(new Store(this, name, room));
    }

    /** What some kind of visitor does; without a step as yet. */
    public Steps steps(String name) {
        return added(new Steps(this, name));
    }

    private <B extends Block> B added(B block) {
        for (Block other : blocks) {
            if (other.name().equals(block.name())) {
                throw new IllegalArgumentException("two blocks are named " + block.name());
            }
        }
        blocks.add(block);
        return block;
    }

    /**
     * Lets visitors come, the first after the first gap. Several arrivals at the same steps are independent of each other.
     *
     * @param gap law of the times between them, nanoseconds; the run fails if a million in a row are below 1
     */
    public void arrivals(Sampler gap, Steps steps) {
        // The first has the stream of a purpose that has only one.
        RandomStream stream = streams.stream(steps.name() + ".arrivals", steps.arrivals++ - 1L);
        Gaps gaps = new Gaps(steps.name(), gap, stream);
        // An arrival schedules the next of its own type, which it is told as its target.
        int type = kernel.eventType(steps.name() + " arrive", (target, source, a, b, c, body) -> {
            kernel.schedule(now() + gaps.next(), SOURCE, target, target, 0, 0, 0, null);
            send(steps);
        });
        beginnings.add(() -> kernel.schedule(now() + gaps.next(), SOURCE, type, type, 0, 0, 0, null));
    }

    /** The times between the arrivals of one stream. */
    private static final class Gaps {
        private final String name;
        private final Sampler law;
        private final RandomStream stream;
        private int atOnce;

        Gaps(String name, Sampler law, RandomStream stream) {
            this.name = name;
            this.law = law;
            this.stream = stream;
        }

        long next() {
            long nanos = nanos(law, stream);
            atOnce = nanos == 0 ? atOnce + 1 : 0;
            if (atOnce > AT_ONCE_MAX) {
                throw new IllegalArgumentException("over a million " + name + " arrive without any time passing, so"
                        + " the run would never end; gaps are nanoseconds: write 25 * VirtualTime.SECOND for 25 s");
            }
            return nanos;
        }
    }

    /** Lets a number of visitors begin at the start of the run. */
    public void beginWith(int count, Steps steps) {
        beginnings.add(() -> {
            for (int i = 0; i < count; i++) {
                send(steps);
            }
        });
    }

    /** Lets a visitor begin now. */
    public void send(Steps steps) {
        goOn(new Visitor(visitors++, now(), steps));
    }

    /** Lets a visitor take its next steps, once who walks now has to wait or has ended: so nobody walks within another's step. */
    void goOn(Visitor visitor) {
        ready.add(visitor);
        if (!walking) {
            walking = true;
            try {
                for (Visitor next = ready.poll(); next != null; next = ready.poll()) {
                    next.steps.walk(next);
                }
            } finally {
                walking = false;
            }
        }
    }

    boolean wait(Visitor visitor, Sampler law, RandomStream stream) {
        kernel.schedule(now() + nanos(law, stream), SOURCE, delayType, 0, visitor.number(), visitor.next, 0, visitor);
        return false;
    }

    private static long nanos(Sampler law, RandomStream stream) {
        double nanos = law.sample(stream);
        if (!(nanos >= 0)) {
            throw new IllegalArgumentException(
                    "a time must be at least 0, but a distribution returned " + nanos + " ns");
        }
        return (long) nanos;
    }

    /** Names of the blocks at which visitors wait. */
    List<String> lines() {
        return blocks.stream()
                .filter(block -> block.waiting() >= 0)
                .map(Block::name)
                .toList();
    }

    /** How many wait at each of them now. */
    double[] waiting() {
        return blocks.stream()
                .mapToDouble(Block::waiting)
                .filter(count -> count >= 0)
                .toArray();
    }

    @Override
    public void start() {
        beginnings.forEach(Runnable::run);
    }

    @Override
    public boolean finished() {
        return false;
    }

    @Override
    public void warmUpEnded() {
        blocks.forEach(Block::restart);
    }

    @Override
    public List<Observation> observations() {
        return blocks.stream().flatMap(block -> block.observations().stream()).toList();
    }

    @Override
    public List<Panel> panels() {
        return List.of();
    }
}
