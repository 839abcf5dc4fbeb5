package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What must happen at a faulty node before its behaviour or deviation differs from the protocol. */
public enum Occasion {
    /** It deviates from the start. */
    NONE(""),
    ANY_STEP("its nodes took part in no session; name them in workload.locks or workload.roles"),

    LOCK("its nodes asked for no lock; name them as consumers in workload.locks"),
    SECOND_LOCK("none of its nodes asked for two locks; name one twice as the consumer in workload.locks"),
    SALE("its nodes served no session; name them as providers in workload.locks"),
    /** Reported too, as a witness takes no step in a session. */
    TESTIMONY("its nodes had nothing to testify for; name them in workload.ledger.witnesses"),
    /** The behaviour calls {@link NodeParts#deviated}. */
    REPORTED(
            "no session came to the point at which it deviates; name its nodes in workload.locks, or increase workload.session_duration");

    private final String missing;

    Occasion(String missing) {
        this.missing = missing;
    }

    /** What did not happen, and the key to set. */
    public String missing() {
        return missing;
    }

    /** The occasions that one node has had. */
    public static final class Seen {
        private final Set<Occasion> occasions = EnumSet.of(NONE);
        private @Nullable Hash firstLock;

        /** One of its state machines took an input. */
        public void stepped(SessionKey key) {
            String transaction = key.transaction();
            occasions.add(ANY_STEP);
            if (key.role().equals("Provider") && transaction.startsWith("01")) {
                occasions.add(SALE);
            } else if (key.role().equals("Consumer") && transaction.startsWith("00")) {
                firstLock = firstLock == null ? key.session() : firstLock;
                occasions.add(firstLock.equals(key.session()) ? LOCK : SECOND_LOCK);
            }
        }

        public void deviated() {
            occasions.add(REPORTED);
            occasions.add(TESTIMONY);
        }

        public boolean has(Occasion occasion) {
            return occasions.contains(occasion);
        }
    }
}
