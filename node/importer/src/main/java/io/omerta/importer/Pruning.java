package io.omerta.importer;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the locks that ended long ago out of an account, exactly when the node did.
 *
 * @param dropped is told of each
 */
record Pruning(long nowSeconds, Consumer<HeardLock> dropped) {
    void prune(Account account) {
        for (HeardLock oldest = prunable(account); oldest != null; oldest = prunable(account)) {
            drop(account, oldest);
        }
        endIfContested(account);
    }

    /** The oldest lock, if it counts, all about it is settled, and its successor counts too. */
    private @Nullable HeardLock prunable(Account account) {
        for (HeardLock lock : account.first) {
            if (lock.confirmed.counts) {
                boolean isFirm = (lock.firm.counts && account.firm.last != lock) || account.firm.isEnded;
                boolean isOver = isOver(lock) && account.confirmed.last != lock;
                return isOver && (isFirm || !lock.lock.holdsDeposit(nowSeconds)) ? lock : null;
            }
        }
        return null;
    }

    private boolean isOver(HeardLock lock) {
        return lock.confirmed.isOver && lock.firm.isOver && lock.lock.keptUntilSeconds() <= nowSeconds;
    }

    private void drop(Account account, HeardLock oldest) {
        if (!oldest.firm.counts || account.firm.last == oldest) {
            account.firm.isEnded |= !oldest.firm.counts;
            account.firm.last = null;
        }
        account.first.remove(oldest);
        dropAll(account.first, dropped);
        dropped.accept(oldest);
        account.first.addAll(oldest.next);
        account.first.forEach(next -> next.before = null);
        account.pruned = oldest.lock.id();
    }

    /** Of rivals none of which had its hour alone, none will ever count, nor will anything after them. */
    private void endIfContested(Account account) {
        HeardLock last = account.confirmed.last;
        List<HeardLock> rivals = account.after(last);
        if (rivals.size() < 2
                || rivals.stream().anyMatch(this::isOpen)
                || (last != null && (last.before != null || !isOver(last)))) {
            return;
        }
        dropAll(rivals, dropped);
        if (last != null) {
            drop(account, last);
        }
        account.confirmed.last = null;
        account.confirmed.isEnded = true;
        account.firm.isEnded = true;
    }

    private boolean isOpen(HeardLock rival) {
        return rival.confirmed.isQuiet
                || !rival.isWhole()
                || rival.lock.holdsDeposit(nowSeconds)
                || rival.lock.keptUntilSeconds() > nowSeconds;
    }

    /** Empties a row of locks, and drops all that follows them. Hours of theirs that still run change no balance. */
    static void dropAll(List<HeardLock> row, Consumer<HeardLock> dropped) {
        ArrayDeque<HeardLock> line = new ArrayDeque<>(row);
        row.clear();
        for (HeardLock lock = line.poll(); lock != null; lock = line.poll()) {
            lock.confirmed.counts = false;
            lock.firm.counts = false;
            line.addAll(lock.next);
            dropped.accept(lock);
        }
    }
}
