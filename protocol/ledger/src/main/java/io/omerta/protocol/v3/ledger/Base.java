package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The money with which a network comes from protocol v2. Each account's chain is cut after one lock, and the base has the sums up to
 * there. It is a term of the network and no statement, so it is known before the first statement and never changes.
 */
@API(status = API.Status.INTERNAL)
public final class Base {
    /** Of all its money together, as in protocol v2. */
    public static final long MICROS_MAX = 1L << 60;

    /**
     * @param last what the account's next entry names as the one before it. The ledger never reads this.
     * @param balanceMicros without what its open locks hold
     * @param grantHadMicros an admission creates only what exceeds this
     */
    public record Opening(PeerId account, Hash last, long balanceMicros, long grantHadMicros) {}

    /**
     * A lock before the cut that is not settled. Its previous entry is before the cut too, so no chain reaches it.
     *
     * @param paidMicros is in the payee's balance already
     */
    public record OpenLock(Lock lock, long paidMicros) {
        public long heldMicros() {
            return lock.amountMicros() - paidMicros;
        }
    }

    private final Map<PeerId, Opening> accounts = new TreeMap<>();
    private final Map<Hash, OpenLock> locks = new TreeMap<>();
    private final Map<PeerId, Long> moneyMicros = new TreeMap<>();
    private long totalMicros;

    /** @throws IllegalArgumentException if an account or lock is named twice, or an amount is out of range */
    public Base(List<Opening> openings, List<OpenLock> openLocks) {
        for (Opening opening : openings) {
            require(accounts.put(opening.account(), opening) == null && opening.grantHadMicros() >= 0, opening);
            add(opening.account(), opening.balanceMicros(), opening);
        }
        for (OpenLock open : openLocks) {
            require(locks.put(open.lock().id(), open) == null && open.paidMicros() >= 0, open);
            require(open.lock().previous() != null, open);
            add(open.lock().account(), open.heldMicros(), open);
        }
    }

    /** In ascending order. */
    public List<Opening> accounts() {
        return List.copyOf(accounts.values());
    }

    /** In the order of their ids. */
    public List<OpenLock> locks() {
        return List.copyOf(locks.values());
    }

    public @Nullable Opening opening(PeerId account) {
        return accounts.get(account);
    }

    public @Nullable OpenLock openLock(Hash id) {
        return locks.get(id);
    }

    /** An account's balance and what its open locks hold. */
    public long moneyMicros(PeerId account) {
        return moneyMicros.getOrDefault(account, 0L);
    }

    public long totalMicros() {
        return totalMicros;
    }

    private void add(PeerId account, long micros, Record row) {
        require(micros >= 0 && micros <= MICROS_MAX - totalMicros, row);
        totalMicros += micros;
        moneyMicros.merge(account, micros, Long::sum);
    }

    private static void require(boolean holds, Record row) {
        if (!holds) {
            throw new IllegalArgumentException("a base names each account and lock once, and its amounts are at least 0"
                    + " and together at most 2^60 micro-credits, but it has " + row);
        }
    }
}
