package io.omerta.sim.network.gossipsub;

import java.util.ArrayDeque;
import java.util.Deque;

/** The workers that validate one node's messages, first in, first out. Control messages do not wait for them. */
final class Validators {
    private final RouterOptions options;

    /** When each occupied worker is free again, earliest first. */
    private final Deque<Long> freeNanos = new ArrayDeque<>(1);

    Validators(RouterOptions options) {
        this.options = options;
    }

    /** Queues a message and returns the time until it is validated. */
    long take(long now) {
        if (options.validators() == 0) {
            return options.validationNanos();
        }
        while (!freeNanos.isEmpty() && freeNanos.element() <= now) {
            freeNanos.remove();
        }
        long end = (freeNanos.size() < options.validators() ? now : freeNanos.remove()) + options.validationNanos();
        freeNanos.add(end);
        return end - now;
    }
}
