package io.omerta.protocol.money;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import org.apiguardian.api.API;

/**
 * All locks that count: the smallest set of those that carry each other, because payments run in circles and no circle may pay
 * for itself. As of the time of the books it comes from; asked only until they change.
 */
@API(status = API.Status.STABLE)
public interface Settled {
    boolean counts(Hash lock);

    /** What is surely the provider's of a lock; 0 for one that does not stand. */
    long paidMicros(Hash lock);

    /** The most that the provider of a lock can ever have. */
    long capMicros(Hash lock);

    /** What an account can spend after its last lock that counts. */
    long freeMicros(PeerId account);

    /** What an account has left after one of its locks, whether it counts or not; below 0 if the lock is not covered. */
    long freeAfterMicros(Hash lock);
}
