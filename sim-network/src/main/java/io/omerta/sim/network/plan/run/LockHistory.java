package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.wire.Hash;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** What each honest ledger has made of the locks of a run, and when. It outlasts a ledger's pruning. */
final class LockHistory {
    private static final long MINUTE = 60;

    /** One lock in one ledger. A time is -1 until it has come. */
    static final class View {
        boolean isKnown;
        boolean isFirm;
        boolean hasConflict;
        long paidMicros;
        long capMicros;
        long confirmedSeconds = -1;
        long releasedSeconds = -1;

        boolean isConfirmed() {
            return confirmedSeconds >= 0;
        }
    }

    private record Watched(MoneyLock lock, List<View> views) {}

    private final V2Arena arena;
    private final Map<Hash, Watched> locks = new LinkedHashMap<>();
    private final long[] readMinutes;

    LockHistory(V2Arena arena) {
        this.arena = arena;
        this.readMinutes = new long[arena.nodes()];
    }

    /** The views of a lock by node. They are kept up to date from the first call on. */
    List<View> watch(MoneyLock lock) {
        return locks.computeIfAbsent(
                        lock.id(),
                        id -> new Watched(
                                lock,
                                Stream.generate(View::new).limit(arena.nodes()).toList()))
                .views();
    }

    /** A node has had an input. Its ledger is read once a minute. */
    void stepped(int node) {
        long minute = arena.seconds() / MINUTE;
        if (minute > readMinutes[node]) {
            readMinutes[node] = minute;
            read(node);
        }
    }

    void read(int node) {
        Books books = arena.money(node).books();
        locks.forEach((id, watched) -> {
            if (books.isKnown(id)) {
                read(books, watched.lock(), watched.views().get(node));
            }
        });
    }

    private void read(Books books, MoneyLock lock, View view) {
        Settled own = books.own();
        view.isKnown = true;
        view.hasConflict = books.hasRival(lock.id());
        view.isFirm = books.firm().counts(lock.id());
        view.capMicros = own.capMicros(lock.id());
        view.confirmedSeconds = since(view.confirmedSeconds, own.counts(lock.id()));
        view.releasedSeconds = since(view.releasedSeconds, view.isConfirmed() && view.capMicros < lock.amountMicros());
        view.paidMicros = view.isConfirmed() ? own.paidMicros(lock.id()) : 0;
    }

    private long since(long earlierSeconds, boolean holds) {
        return !holds ? -1 : earlierSeconds < 0 ? arena.seconds() : earlierSeconds;
    }

    /** Such as "; confirmed by minute 64 to 361; remainder released by minute 421", from the first node to the last. */
    String times(MoneyLock lock) {
        return arena.challenge.explainsOutcomes()
                ? times("confirmed", lock, view -> view.confirmedSeconds)
                        + times("remainder released", lock, view -> view.releasedSeconds)
                : "";
    }

    private String times(String event, MoneyLock lock, ToLongFunction<View> time) {
        long[] minutes = watch(lock).stream()
                .mapToLong(time)
                .filter(seconds -> seconds >= 0)
                .map(seconds -> seconds / MINUTE)
                .distinct()
                .sorted()
                .toArray();
        return minutes.length == 0
                ? ""
                : "; " + event + " by minute " + minutes[0]
                        + (minutes.length == 1 ? "" : " to " + minutes[minutes.length - 1]);
    }
}
