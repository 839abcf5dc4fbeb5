package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.SignatureEntry;
import io.omerta.protocol.wire.Hash;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Binds each lock of or for this node to one session. Statements name locks and consumers choose session ids, so one lock could
 * otherwise pay for two VMs, or be closed while its VM runs.
 */
public final class LockSessions {
    /** More than the ended sessions that a node remembers: one that cannot be settled again must not be served in. */
    private static final int LOCKS_MAX = 16_384;

    /** By lock, the oldest first. */
    private final Map<Hash, Hash> sessions = new LinkedHashMap<>();

    private final Set<Hash> used = new TreeSet<>();

    private final Journal journal;
    private final MoneyClock clock;

    LockSessions(Journal journal, MoneyClock clock) {
        this.journal = journal;
        this.clock = clock;
    }

    /** Whether they belong together, or neither belongs to another yet. */
    public boolean fit(Hash lock, Hash session) {
        Hash known = sessions.get(lock);
        return known == null ? !used.contains(session) : known.equals(session);
    }

    /** Two that {@link #fit} belong together from now on. */
    public void bind(Hash lock, Hash session) {
        if (!sessions.containsKey(lock)) {
            journal.append(new SignatureEntry.Bound(clock.seconds(), lock, session));
            remember(lock, session);
        }
    }

    void remember(Hash lock, Hash session) {
        sessions.put(lock, session);
        used.add(session);
        if (sessions.size() > LOCKS_MAX) {
            used.remove(sessions.remove(sessions.keySet().iterator().next()));
        }
    }

    public void checkpoint(Checkpoint out) {
        sessions.forEach((lock, session) -> out.add(new SignatureEntry.Bound(clock.seconds(), lock, session)));
    }
}
