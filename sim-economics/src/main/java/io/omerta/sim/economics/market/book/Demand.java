package io.omerta.sim.economics.market.book;

import io.omerta.sim.random.RandomStream;
import java.util.Arrays;

/**
 * Consumers and their jobs, one at a time each. Every second consumer is a person, who has work by day; the others are machines,
 * which soon find more at any time. Sizes of jobs have a Pareto tail. Hours of work count when a checkpoint follows them or the
 * job is done; what is lost before is done again.
 */
final class Demand {
    private static final double HUMAN_JOBS_PER_IDLE_HOUR = 0.1;
    private static final double MACHINE_JOBS_PER_IDLE_HOUR = 0.5;
    private static final double AT_NIGHT = 0.1;
    private static final double PARETO_SHAPE = 1.5;
    private static final int LONGEST_JOB_HOURS = 200;
    private static final int PATIENCE_HOURS = 48;

    private final RandomStream[] chances;
    private final long[] humanValuesMicros;
    private final long[] machineValuesMicros;
    private final int checkpointHours;
    private final long[] valueMicros;
    private final int[] left;
    private final int[] unsaved;
    private final int[] waited;
    private final int[] wanting;
    private long savedHours;
    private long savedMicros;

    /**
     * @param humanValuesMicros what an hour is worth by task of a person, all equally often; at least one
     * @param machineValuesMicros the same for tasks of machines
     * @param chances a stream for each consumer
     */
    Demand(long[] humanValuesMicros, long[] machineValuesMicros, int checkpointHours, RandomStream[] chances) {
        this.humanValuesMicros = humanValuesMicros.clone();
        this.machineValuesMicros = machineValuesMicros.clone();
        this.chances = chances;
        this.checkpointHours = checkpointHours;
        int consumers = chances.length;
        this.valueMicros = new long[consumers];
        this.left = new int[consumers];
        this.unsaved = new int[consumers];
        this.waited = new int[consumers];
        this.wanting = new int[consumers];
    }

    /** New jobs come; those that waited too long are given up, with what they have not saved. */
    void beginHour(int hourOfDay) {
        boolean night = hourOfDay < 8 || hourOfDay >= 20;
        for (int c = 0; c < left.length; c++) {
            if (waited[c] > PATIENCE_HOURS) {
                left[c] = 0;
                unsaved[c] = 0;
                waited[c] = 0;
            }
            if (left[c] == 0) {
                boolean human = c % 2 == 0;
                double jobs = human ? HUMAN_JOBS_PER_IDLE_HOUR * (night ? AT_NIGHT : 1) : MACHINE_JOBS_PER_IDLE_HOUR;
                if (chances[c].nextBernoulli(jobs)) {
                    long[] ladder = human ? humanValuesMicros : machineValuesMicros;
                    valueMicros[c] = ladder[chances[c].nextInt(ladder.length)];
                    double size = StrictMath.pow(chances[c].nextOpenDouble(), -1 / PARETO_SHAPE);
                    left[c] = (int) Math.min(LONGEST_JOB_HOURS, Math.ceil(size));
                }
            }
        }
    }

    boolean wantsHour(int consumer) {
        return left[consumer] > 0;
    }

    /** What an hour is worth to a consumer that wants one. */
    long valueMicros(int consumer) {
        return valueMicros[consumer];
    }

    void waits(int consumer) {
        waited[consumer]++;
    }

    /** An hour went well. */
    void worked(int consumer) {
        waited[consumer] = 0;
        left[consumer]--;
        unsaved[consumer]++;
        if (left[consumer] == 0 || unsaved[consumer] == checkpointHours) {
            savedHours += unsaved[consumer];
            savedMicros = Math.addExact(savedMicros, unsaved[consumer] * valueMicros[consumer]);
            unsaved[consumer] = 0;
        }
    }

    /**
     * The machine went away: the hour and what was not saved must be done again.
     *
     * @return hours of earlier work that are lost
     */
    int lost(int consumer) {
        int lost = unsaved[consumer];
        waited[consumer] = 0;
        left[consumer] += lost;
        unsaved[consumer] = 0;
        return lost;
    }

    long savedHours() {
        return savedHours;
    }

    long unsavedHours() {
        return Arrays.stream(unsaved).sum();
    }

    long savedMicros() {
        return savedMicros;
    }

    /** Those who want an hour in a random order, which decides who comes first at the book. */
    int[] shuffled(RandomStream chance) {
        int count = 0;
        for (int c = 0; c < left.length; c++) {
            if (wantsHour(c)) {
                wanting[count++] = c;
            }
        }
        int[] order = Arrays.copyOf(wanting, count);
        chance.shuffle(order);
        return order;
    }
}
