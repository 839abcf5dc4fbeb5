package io.omerta.sim.economics.society;

import java.util.Arrays;

/** Who did harm from which day on, and whom the defences noticed when. */
final class Detection {
    private static final int NEVER = -1;

    private int[] hostileSince = new int[0];
    private int[] noticedOn = new int[0];
    private int actsToday;

    void resize(int size) {
        if (size > hostileSince.length) {
            int before = hostileSince.length;
            int capacity = Math.max(16, 2 * size);
            hostileSince = Arrays.copyOf(hostileSince, capacity);
            noticedOn = Arrays.copyOf(noticedOn, capacity);
            Arrays.fill(hostileSince, before, capacity, NEVER);
            Arrays.fill(noticedOn, before, capacity, NEVER);
        }
    }

    /** An identity does what an honest one would not. */
    void hostile(int identity, int day) {
        actsToday++;
        hostileSince[identity] = hostileSince[identity] == NEVER ? day : hostileSince[identity];
    }

    /** An inspection fails, or a cluster is suspected. */
    void noticed(int identity, int day) {
        noticedOn[identity] = noticedOn[identity] == NEVER ? day : noticedOn[identity];
    }

    void nextDay() {
        actsToday = 0;
    }

    /** Hostile acts of today. */
    int actsToday() {
        return actsToday;
    }

    /** How many identities were hostile at some time. */
    int hostile() {
        return count(hostileSince);
    }

    /** Part of those noticed that were hostile; NaN if nobody was noticed. */
    double precision() {
        return (double) both() / count(noticedOn);
    }

    /** Part of the hostile that were noticed; NaN if nobody was hostile. */
    double recall() {
        return (double) both() / count(hostileSince);
    }

    /** Mean days from the first hostile act to being noticed, of those who were; NaN if nobody was. */
    double days() {
        long sum = 0;
        for (int i = 0; i < hostileSince.length; i++) {
            sum += isBoth(i) ? Math.max(0, noticedOn[i] - hostileSince[i]) : 0;
        }
        return (double) sum / both();
    }

    private boolean isBoth(int identity) {
        return hostileSince[identity] != NEVER && noticedOn[identity] != NEVER;
    }

    /** How many did harm and were noticed. */
    int both() {
        int both = 0;
        for (int i = 0; i < hostileSince.length; i++) {
            both += isBoth(i) ? 1 : 0;
        }
        return both;
    }

    private static int count(int[] days) {
        return (int) Arrays.stream(days).filter(day -> day != NEVER).count();
    }
}
