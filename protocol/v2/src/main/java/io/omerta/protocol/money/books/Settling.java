package io.omerta.protocol.money.books;

import static io.omerta.protocol.money.Amounts.plus;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.MoneyAccount.Balance;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Finds the locks that count. It begins with none and adds those that are covered by what counts already until none is left;
 * the result does not depend on the order. One more lock, or a payment that rises, can only make others count, so each change
 * is followed from account to account and nothing is begun anew.
 */
abstract class Settling implements Settled {
    final Records records;
    private final ArrayDeque<MoneyAccount> changed = new ArrayDeque<>();

    Settling(Records records) {
        this.records = records;
    }

    abstract Balance balance(MoneyAccount account);

    /** Whether it is quiet, or taken for it. */
    abstract boolean stands(HeardLock lock);

    abstract long paid(HeardLock lock);

    abstract long cap(HeardLock lock);

    abstract boolean counts(HeardLock lock);

    abstract void add(HeardLock lock);

    /** Whether it must not count for the time being, even if it is covered. */
    boolean isBarred(HeardLock lock) {
        return false;
    }

    /** Told of each lock that stands and is not covered. */
    void uncovered(HeardLock lock) {}

    /** An account has more than before, or a lock of it stands. */
    final void changed(MoneyAccount account) {
        changed.add(account);
    }

    final void settle() {
        for (MoneyAccount account = changed.poll(); account != null; account = changed.poll()) {
            for (HeardLock next = next(account); next != null; next = next(account)) {
                count(account, next);
            }
        }
    }

    private @Nullable HeardLock next(MoneyAccount account) {
        Balance balance = balance(account);
        if (balance.isEnded) {
            return null;
        }
        for (HeardLock lock = account.after(balance.last); lock != null; lock = lock.rival) {
            if (lock.isWhole() && stands(lock) && !isBarred(lock)) {
                if (plus(balance.freeMicros, -cost(lock)) >= 0 || !records.terms.has(MoneyRule.COVER)) {
                    return lock;
                }
                uncovered(lock);
            }
        }
        return null;
    }

    private void count(MoneyAccount account, HeardLock next) {
        Balance balance = balance(account);
        balance.add(-cost(next));
        balance.last = next;
        add(next);
        MoneyLock lock = next.known();
        earn(lock.provider(), paid(next));
        for (PeerId witness : lock.witnesses()) {
            earn(witness, records.terms.feeMicros());
        }
        for (PeerId meter : lock.meters()) {
            earn(meter, records.terms.feeMicros() * lock.begunHours());
        }
    }

    final void earn(PeerId name, long micros) {
        if (micros > 0) {
            MoneyAccount account = records.account(name);
            balance(account).add(micros);
            changed(account);
        }
    }

    private long cost(HeardLock lock) {
        return (stands(lock) ? cap(lock) : lock.known().amountMicros()) + records.chargeMicros(lock.known());
    }

    @Override
    public final boolean counts(Hash id) {
        HeardLock lock = records.known(id);
        return lock != null && counts(lock);
    }

    @Override
    public final long paidMicros(Hash id) {
        HeardLock lock = records.known(id);
        return lock != null && stands(lock) ? paid(lock) : 0;
    }

    @Override
    public final long capMicros(Hash id) {
        HeardLock lock = records.known(id);
        return lock == null ? 0 : stands(lock) ? cap(lock) : lock.known().amountMicros();
    }

    @Override
    public final long freeMicros(PeerId name) {
        MoneyAccount account = records.accounts.get(name);
        return account == null ? records.terms.grant(name) : balance(account).freeMicros;
    }

    @Override
    public final long freeAfterMicros(Hash id) {
        HeardLock lock = records.known(id);
        return lock == null || !lock.isWhole() ? Long.MIN_VALUE : freeAfter(lock);
    }

    /** From the last lock that counts there are as a rule only few steps to this one. */
    final long freeAfter(HeardLock lock) {
        long cost = 0;
        HeardLock common = lock;
        while (common != null && !counts(common)) {
            cost = plus(cost, cost(common));
            common = common.before;
        }
        Balance balance = balance(lock.owner());
        long free = balance.freeMicros;
        for (HeardLock later = balance.last; later != null && later != common; later = later.before) {
            free = plus(free, cost(later));
        }
        return plus(free, -cost);
    }
}
