package io.omerta.protocol.money.gossip;

import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.LedgerEvent;
import io.omerta.protocol.wire.ByteString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a node has announced: for an hour the statements, to answer requests, and for days their marks, to request nothing twice. */
final class RecentStatements {
    private static final int STATEMENTS_MAX = 16_384;
    private static final long SERVED_MILLIS = 1_000L * MoneyTerms.HOUR;

    /** A neighbour that returns after a long weekend announces all that it catches up on. */
    private static final long GENERATION_MILLIS = 4_000L * MoneyTerms.DAY;

    /** @param claim its index in the lock, or -1 for the lock itself */
    record Recent(Held about, int claim, long sinceMillis) {
        boolean isLock() {
            return claim < 0;
        }

        ByteString bytes() {
            return isLock() ? about.bytes() : about.claim(claim).bytes();
        }
    }

    private final Map<Mark, Recent> served = new LinkedHashMap<>();

    // Two generations of sorted marks, at a tenth of the memory of a hash set.
    private List<Mark> newer = new ArrayList<>();
    private List<Mark> older = List.of();
    private long rotatedMillis;

    void add(Mark mark, LedgerEvent.Addition added, long nowMillis) {
        served.put(mark, new Recent(added.held(), added.claim(), nowMillis));
        if (served.size() > STATEMENTS_MAX) {
            expire(nowMillis);
        }
    }

    @Nullable
    Recent get(Mark mark) {
        Recent recent = served.get(mark);
        return recent == null || recent.about.isReleased() ? null : recent;
    }

    boolean contains(Mark mark) {
        return served.containsKey(mark)
                || Collections.binarySearch(newer, mark) >= 0
                || Collections.binarySearch(older, mark) >= 0;
    }

    void expire(long nowMillis) {
        if (nowMillis - rotatedMillis >= GENERATION_MILLIS || newer.size() >= STATEMENTS_MAX / 2) {
            rotatedMillis = nowMillis;
            older = newer;
            newer = new ArrayList<>();
        }
        for (Iterator<Map.Entry<Mark, Recent>> all = served.entrySet().iterator(); all.hasNext(); all.remove()) {
            Map.Entry<Mark, Recent> oldest = all.next();
            if (served.size() <= STATEMENTS_MAX && nowMillis - oldest.getValue().sinceMillis < SERVED_MILLIS) {
                return;
            }
            int at = Collections.binarySearch(newer, oldest.getKey());
            if (at < 0) {
                newer.add(~at, oldest.getKey());
            }
        }
    }
}
