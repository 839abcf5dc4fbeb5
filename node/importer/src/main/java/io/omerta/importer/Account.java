package io.omerta.importer;

import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An account in the {@link Books}. Mutable. */
final class Account {
    /** What an account has in one {@link Layer}, after its last lock that counts there. */
    static final class Balance {
        long freeMicros;
        int deposits;

        @Nullable
        HeardLock last;

        /** A lock that never counted is pruned, so no later one ever will. */
        boolean isEnded;
    }

    final Balance confirmed = new Balance();
    final Balance firm = new Balance();

    /** The oldest locks that the books hold, the latest first. More than one are rivals. */
    final List<HeardLock> first = new ArrayList<>(1);

    /** The lock before those; null if none is pruned. */
    @Nullable
    Hash pruned;

    Account(long foundingMicros) {
        confirmed.freeMicros = foundingMicros;
        firm.freeMicros = foundingMicros;
    }

    boolean beginsWith(Lock lock) {
        return lock.isFirst() ? pruned == null : Objects.equals(lock.before(), pruned);
    }

    List<HeardLock> after(@Nullable HeardLock lock) {
        return lock == null ? first : lock.next;
    }
}
