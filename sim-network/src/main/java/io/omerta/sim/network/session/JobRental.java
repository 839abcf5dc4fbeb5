package io.omerta.sim.network.session;

import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.wire.Hash;
import org.jspecify.annotations.Nullable;

/** One VM of a simulated job, from its first lock until its last session is paid. */
final class JobRental {
    final String id;
    final Hash session;
    final int provider;
    final RentalSessions sessions;
    boolean isUp;
    boolean isReleased;

    @Nullable
    Notice notice;

    /** The end that the scheduler has asked for. Locks are renewed up to it. */
    long endNanos;

    long lockEndNanos;
    long microsMax;
    long paidMicros;

    JobRental(String id, Hash session, int provider, RentalSessions sessions) {
        this.id = id;
        this.session = session;
        this.provider = provider;
        this.sessions = sessions;
    }

    boolean isInUse() {
        return isUp && !isReleased;
    }

    JobEvent.Rented rented() {
        return new JobEvent.Rented(id, Integer.toString(provider));
    }
}
