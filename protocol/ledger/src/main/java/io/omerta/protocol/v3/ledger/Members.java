package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashSet;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Who decides about money.
 *
 * @param steward all of whose acts count. A former one stays that until its successor has opened its term.
 * @param witnesses whose testimony counts
 * @param grantMicros of the member list: the most that its admissions create for one member
 * @param pinned the last statements of former stewards that count, the oldest first
 */
@API(status = API.Status.INTERNAL)
public record Members(PeerId steward, List<PeerId> witnesses, long grantMicros, List<Hash> pinned) {
    public static final int WITNESSES_MAX = 15;

    public Members {
        witnesses = List.copyOf(witnesses);
        pinned = List.copyOf(pinned);
        if (witnesses.size() > WITNESSES_MAX || new LinkedHashSet<>(witnesses).size() < witnesses.size()) {
            throw new IllegalArgumentException(
                    "a member list names at most " + WITNESSES_MAX + " witnesses, each once, but names " + witnesses);
        }
        if (grantMicros < 0) {
            throw new IllegalArgumentException("a grant is at least 0, but is " + grantMicros + " micro-credits");
        }
    }
}
