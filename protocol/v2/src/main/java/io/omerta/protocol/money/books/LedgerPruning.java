package io.omerta.protocol.money.books;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Forgets locks that ended long ago: what they changed stays in the balances. The books then grow with what happens at a time,
 * not with what has ever happened.
 */
final class LedgerPruning {

    private final Records records;
    private final Layer own;
    private final Layer firm;
    private final TimeQueue<MoneyAccount> young = new TimeQueue<>();

    /** Accounts whose oldest lock may have expired; no other has anything to forget. */
    private final Set<MoneyAccount> due = new LinkedHashSet<>();

    LedgerPruning(Records records, Layer own, Layer firm) {
        this.records = records;
        this.own = own;
        this.firm = firm;
    }

    void watch(HeardLock lock) {
        young.add(lock.known().keptUntilSeconds(), lock.owner());
    }

    void foldAndReport(Consumer<MoneyLock> superseded) {
        fold(lock -> {
            superseded.accept(lock);
            return true;
        });
        due.forEach(this::forgetWhatNeverCounts);
    }

    void fold(Predicate<MoneyLock> isReleased) {
        while (young.isDueBy(records.settledSeconds)) {
            due.add(young.removeFirst());
        }
        for (MoneyAccount account : due) {
            for (HeardLock oldest = foldable(account);
                    oldest != null && isReleased.test(oldest.known());
                    oldest = foldable(account)) {
                forget(account, oldest);
            }
        }
        due.removeIf(account -> !beginsWithExpiredLock(account));
    }

    private boolean beginsWithExpiredLock(MoneyAccount account) {
        for (HeardLock lock = account.first; lock != null; lock = lock.rival) {
            if (lock.known().keptUntilSeconds() <= records.settledSeconds) {
                return true;
            }
        }
        return false;
    }

    /**
     * Of rivals none of which had its hour without the others none will ever count, nor will anything after them. The lock before
     * them goes too: in a later life it could not count again for an account that has ended.
     */
    private void forgetWhatNeverCounts(MoneyAccount account) {
        HeardLock last = account.afterHour.last;
        int rivals = 0;
        for (HeardLock lock = account.after(last); lock != null; lock = lock.rival) {
            boolean isOpen = lock.afterHour.quiet
                    || !lock.isWhole()
                    || records.holdsStamp(lock.known())
                    || lock.known().keptUntilSeconds() > records.settledSeconds;
            if (isOpen) {
                return;
            }
            rivals++;
        }
        if (rivals < 2 || last != null && (last.before != null || !isOver(last))) {
            return;
        }
        for (HeardLock lock = account.after(last); lock != null; lock = lock.rival) {
            forgetLine(lock);
        }
        if (last != null) {
            forget(account, last);
        }
        account.first = null;
        account.afterHour.last = null;
        account.afterHour.isEnded = true;
        account.firm.isEnded = true;
    }

    /** The oldest lock of an account, if it counts and all about it is settled, and the one that follows it counts too. */
    private @Nullable HeardLock foldable(MoneyAccount account) {
        for (HeardLock lock = account.first; lock != null; lock = lock.rival) {
            if (lock.afterHour.counts) {
                boolean isOver = isOver(lock) && account.afterHour.last != lock;
                boolean isFirm = lock.firm.counts && account.firm.last != lock || account.firm.isEnded;
                // What is not firm by then was contested and never will be. As long, its stamp bounds how many there
                // are.
                return isOver && (isFirm || !records.holdsStamp(lock.known())) ? lock : null;
            }
        }
        return null;
    }

    private boolean isOver(HeardLock lock) {
        return lock.afterHour.over && lock.firm.over && lock.known().keptUntilSeconds() <= records.settledSeconds;
    }

    private void forget(MoneyAccount account, HeardLock oldest) {
        if (!oldest.firm.counts || account.firm.last == oldest) {
            // The successor of a firm lock may still be in its second hour.
            account.firm.isEnded |= !oldest.firm.counts;
            account.firm.last = null;
        }
        for (HeardLock lock = account.first; lock != null; lock = lock.rival) {
            // Rivals of a lock that counts never will.
            if (lock != oldest) {
                forgetLine(lock);
            }
        }
        remove(oldest);
        account.first = oldest.next;
        account.forgotten = oldest.id;
        for (HeardLock next = oldest.next; next != null; next = next.rival) {
            next.before = null;
        }
    }

    private void remove(HeardLock lock) {
        records.locks.remove(lock.id);
        own.forget(lock);
        firm.forget(lock);
    }

    /** A lock and all that follows it. */
    private void forgetLine(HeardLock first) {
        ArrayDeque<HeardLock> line = new ArrayDeque<>(List.of(first));
        for (HeardLock lock = line.poll(); lock != null; lock = line.poll()) {
            remove(lock);
            // Hours of it that still run change no balance.
            lock.afterHour.counts = false;
            lock.firm.counts = false;
            for (HeardLock next = lock.next; next != null; next = next.rival) {
                line.add(next);
            }
        }
    }

    /** What a later life begins with, beside the locks that are kept. */
    List<Opening> openings() {
        Map<PeerId, Opened> opened = new LinkedHashMap<>();
        records.accounts.forEach((name, account) -> opened.put(name, new Opened(account)));
        own.heldStamps((account, day) -> of(opened, account.name).ownDays.add(day));
        firm.heldStamps((account, day) -> of(opened, account.name).firmDays.add(day));
        for (HeardLock lock : records.locks.values()) {
            if (lock.lock != null) {
                undo(lock, own, opened);
                undo(lock, firm, opened);
            }
        }
        List<Opening> openings = new ArrayList<>();
        opened.forEach((name, one) -> {
            if (one.account.forgotten != null
                    || one.account.afterHour.isEnded
                    || one.own != records.terms.grant(name)
                    || one.firm != records.terms.grant(name)) {
                openings.add(new Opening(
                        name,
                        one.account.forgotten,
                        one.own,
                        one.firm,
                        one.account.afterHour.isEnded,
                        one.account.firm.isEnded,
                        one.ownDays,
                        one.firmDays));
            }
        });
        return openings;
    }

    /** One account without the locks that are kept. */
    private static final class Opened {
        final MoneyAccount account;
        final List<Long> ownDays = new ArrayList<>();
        final List<Long> firmDays = new ArrayList<>();
        long own;
        long firm;

        Opened(MoneyAccount account) {
            this.account = account;
            this.own = account.afterHour.freeMicros;
            this.firm = account.firm.freeMicros;
        }
    }

    private void undo(HeardLock heard, Layer layer, Map<PeerId, Opened> opened) {
        if (!layer.counts(heard)) {
            return;
        }
        MoneyLock lock = heard.known();
        MoneyTerms terms = records.terms;
        add(opened, lock.account(), layer, layer.cap(heard) + records.chargeMicros(lock));
        if (records.holdsStamp(lock)) {
            Opened owner = of(opened, lock.account());
            (layer == own ? owner.ownDays : owner.firmDays).remove((Object) lock.stampDay());
        }
        add(opened, lock.provider(), layer, -layer.paid(heard));
        lock.witnesses().forEach(witness -> add(opened, witness, layer, -terms.feeMicros()));
        lock.meters().forEach(meter -> add(opened, meter, layer, -terms.feeMicros() * lock.begunHours()));
    }

    private void add(Map<PeerId, Opened> opened, PeerId name, Layer layer, long micros) {
        Opened one = of(opened, name);
        if (layer == own) {
            one.own += micros;
        } else {
            one.firm += micros;
        }
    }

    /** Whoever has anything to do with a lock that counts has an account. */
    private static Opened of(Map<PeerId, Opened> opened, PeerId name) {
        return Objects.requireNonNull(opened.get(name));
    }

    boolean isSettled(MoneyAccount account) {
        HeardLock last = account.afterHour.last;
        return last == null ? account.first == null : last.next == null && last.afterHour.over && last.firm.over;
    }

    /** Begins an account with what another life, or others, have made of it; what it had here is forgotten. */
    void open(Opening opening) {
        MoneyAccount account = records.account(opening.name());
        for (HeardLock lock = account.first; lock != null; lock = lock.rival) {
            forgetLine(lock);
        }
        account.first = null;
        account.afterHour.last = null;
        account.firm.last = null;
        account.forgotten = opening.last();
        own.openAccount(account, opening.ownMicros(), opening.ownStampDays());
        firm.openAccount(account, opening.firmMicros(), opening.firmStampDays());
        account.afterHour.isEnded = opening.isEnded();
        account.firm.isEnded = opening.isEnded() || opening.isFirmEnded();
    }
}
