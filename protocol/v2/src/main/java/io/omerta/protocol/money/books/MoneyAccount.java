package io.omerta.protocol.money.books;

import io.omerta.protocol.money.Amounts;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The account of a peer in the books of another. Mutable. */
final class MoneyAccount {
    /**
     * What an account has after all of its locks that count. Only the difference of what came and went is kept: it is never
     * above all the money there is, however long payments run in circles.
     */
    static final class Balance {
        long freeMicros;

        @Nullable
        HeardLock last;

        /** A lock that never counted here is forgotten: none after it ever will. */
        boolean isEnded;

        Balance(long freeMicros) {
            this.freeMicros = freeMicros;
        }

        Balance copy() {
            Balance copy = new Balance(freeMicros);
            copy.last = last;
            copy.isEnded = isEnded;
            return copy;
        }

        void add(long micros) {
            freeMicros = Amounts.plus(freeMicros, micros);
        }
    }

    final PeerId name;
    final Balance afterHour;
    final Balance firm;

    /** Its first lock, or the first that the books still have; rivals follow. */
    @Nullable
    HeardLock first;

    /** Its last lock that has been forgotten, because it ended long ago; null if none has. */
    @Nullable
    Hash forgotten;

    /** Whether a lock of it has ever followed the same one as another lock; until then nobody need look for rivals. */
    boolean mayHaveRivals;

    MoneyAccount(PeerId name, long grantMicros) {
        this.name = name;
        this.afterHour = new Balance(grantMicros);
        this.firm = new Balance(grantMicros);
    }

    /** Whether a lock follows none that the books still have. */
    boolean beginsWith(MoneyLock lock) {
        return Objects.equals(lock.before(), forgotten);
    }

    /** The lock that follows another one of this account, and begins the row of its rivals. */
    @Nullable
    HeardLock after(@Nullable HeardLock lock) {
        return lock == null ? first : lock.next;
    }
}
