package io.omerta.node.rent.consumer;

import io.omerta.node.rent.offer.NoticeNotes;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.wire.Hash;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The notices that providers have given for this node's VMs. They are not stored, since a provider repeats them. For use by several
 * threads.
 */
final class HeardNotices {
    /** By so much the end of a repeated notice differs through rounding and delay. */
    private static final long JITTER_MILLIS = 3_000;

    private final Map<Hash, Notice> notices = new ConcurrentHashMap<>();
    private final Set<Hash> endedByTurn = ConcurrentHashMap.newKeySet();
    private final LongSupplier nowMillis;
    private final Consumer<String> log;

    HeardNotices(LongSupplier nowMillis, Consumer<String> log) {
        this.nowMillis = nowMillis;
        this.log = log;
    }

    /** @param said empty if the provider withdraws its notice */
    synchronized void hear(Rented rented, Optional<Notice> said) {
        Notice known = notices.get(rented.session());
        if (said.isEmpty()) {
            if (known != null && !known.isUrgent()) {
                notices.remove(rented.session());
            }
        } else if (known == null
                || said.get().endMillis() < known.endMillis() - JITTER_MILLIS
                || (said.get().isUrgent() && !known.isUrgent())) {
            notices.put(rented.session(), said.get());
            if (said.get().isUrgent() && (known == null || !known.isUrgent())) {
                log.accept(NoticeNotes.text(rented.id(), said.get(), nowMillis.getAsLong()));
            }
        }
    }

    Optional<Notice> of(Rented rented) {
        return Optional.ofNullable(notices.get(rented.session()));
    }

    /** Whether the VM's time is up for certain: a turn's notice may have been withdrawn unheard. */
    boolean isDue(Rented rented) {
        return of(rented)
                .filter(notice -> notice.isUrgent() && nowMillis.getAsLong() >= notice.endMillis())
                .isPresent();
    }

    /** Why a VM that has ended has done so, if a notice explains it. A VM that fails long before its turn's end has failed. */
    Optional<Notice.Reason> cause(Rented rented) {
        return of(rented)
                .filter(notice -> notice.isUrgent() || endedByTurn.contains(rented.session()))
                .map(Notice::reason);
    }

    /** To be called as soon as the VM is known to have ended. */
    void ended(Rented rented) {
        of(rented)
                .filter(notice -> nowMillis.getAsLong() >= notice.endMillis() - JITTER_MILLIS)
                .ifPresent(notice -> endedByTurn.add(rented.session()));
    }

    void forget(Rented rented) {
        notices.remove(rented.session());
        endedByTurn.remove(rented.session());
    }
}
