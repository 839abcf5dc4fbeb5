package io.omerta.protocol.v3.node;

import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** A provider's answer to the question whether it begins or goes on to serve a lock. */
public sealed interface Service {
    /** @param isFirm whether the lock is firm, so that nothing is charged to a limit */
    record Serve(boolean isFirm) implements Service {}

    /** The consumer is a stranger, and a rival of its lock gets time to arrive. The lock may become firm sooner. */
    record Wait(long untilMillis) implements Service {}

    /**
     * Trust and allowance are used up until more becomes firm.
     *
     * @param missingWitnesses that have not testified for the lock. Empty if all have, and it is its funding that is not firm.
     */
    record LimitReached(List<PeerId> missingWitnesses) implements Service {
        public LimitReached {
            missingWitnesses = List.copyOf(missingWitnesses);
        }
    }

    enum Refuse implements Service {
        /** The node does not hold a lock with this id, or it is for another provider. */
        UNKNOWN_LOCK,
        /** The lock has lost its slot, or waits for money. */
        DOES_NOT_COUNT,
        HAS_OUTCOME,
        /** Its time of service is over by the provider's clock. */
        ENDED,
        /** It has less than the network's grace period. */
        SHORT_GRACE,
        /** The provider's owner does not want the consumer. */
        EXCLUDED
    }
}
