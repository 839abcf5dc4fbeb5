package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.LedgerView;
import io.omerta.protocol.wire.PeerId;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The bounded queue of accounts to ask the jury about. Accounts that the ledger does not know cost nothing, and displace no others. */
final class DoubtedAccounts {
    private static final int DOUBTS_MAX = 4_096;
    private static final int ACCOUNTS_MAX = 131_072;

    /** The longest lock, the hours in which its claims are confirmed, and the days of its deposit. Grace comes on top. */
    private static final long WATCHED_SECONDS = (1L + MoneyTerms.STAMP_DAYS) * MoneyTerms.DAY + 4L * MoneyTerms.HOUR;

    /** Least recently asked about first. */
    private final Map<PeerId, Doubt> doubts = new LinkedHashMap<>();

    /** Those of them that were unknown to the ledger when last looked at, in the same order. */
    private final Set<PeerId> unknown = new LinkedHashSet<>();

    /** Accounts that were asked about since the last absence of over a day. */
    private final Set<PeerId> compared = new LinkedHashSet<>();

    /** Accounts of the daily comparison that have had no place yet. */
    private final Set<PeerId> backlog = new LinkedHashSet<>();

    private final LedgerView ledger;
    private final MoneyClock clock;
    private final long watchedSeconds;

    DoubtedAccounts(LedgerView ledger, MoneyClock clock) {
        this.ledger = ledger;
        this.clock = clock;
        this.watchedSeconds = WATCHED_SECONDS + ledger.books().terms().graceSeconds();
    }

    @Nullable
    Doubt get(PeerId account) {
        return doubts.get(account);
    }

    boolean differs(PeerId account) {
        Doubt doubt = doubts.get(account);
        return doubt != null && doubt.differs();
    }

    /** Whether the jury has found less than the ledger has after the same lock. */
    boolean isReportedLower(PeerId account) {
        Doubt doubt = doubts.get(account);
        return doubt != null && doubt.lacked == null && doubt.difference.micros() < 0;
    }

    boolean expectsIncome(PeerId account) {
        Doubt doubt = doubts.get(account);
        return doubt != null && doubt.expected.micros() > 0;
    }

    boolean isUnsettled(PeerId account) {
        Doubt doubt = doubts.get(account);
        return doubt != null && doubt.isUnsettled;
    }

    /** Whether the jury has named any last lock that the ledger lacks. */
    boolean lackLocks() {
        return doubts.values().stream().anyMatch(doubt -> doubt.lacked != null);
    }

    /** By provider, what the locks pay that the jury has confirmed and the ledger finds uncovered. */
    Map<PeerId, Long> uncoveredPayMicros() {
        Books books = ledger.books();
        Map<PeerId, Long> pay = new LinkedHashMap<>();
        doubts.values().stream()
                .flatMap(doubt -> Optional.ofNullable(doubt.uncovered).flatMap(books::lock).stream())
                .flatMap(last -> books.line(last).takeWhile(lock -> !books.own().counts(lock.id())))
                .forEach(lock -> pay.merge(
                        lock.provider(),
                        books.own().paidMicros(lock.id()),
                        (one, other) -> Math.min(MoneyTerms.AMOUNT_MAX, one + other)));
        return pay;
    }

    boolean isUnknown(PeerId account) {
        return !ledger.books().isKnown(account) && !account.equals(ledger.self());
    }

    boolean isCompared(PeerId account) {
        return compared.contains(account);
    }

    void markCompared(PeerId account) {
        if (compared.add(account) && compared.size() > ACCOUNTS_MAX) {
            compared.remove(compared.iterator().next());
        }
    }

    /** Makes an account due; false if it was due already, or has no place. */
    boolean add(PeerId account) {
        Doubt known = doubts.get(account);
        if (known != null) {
            boolean wasResting = known.restsUntilSeconds > clock.seconds();
            known.restsUntilSeconds = 0;
            return wasResting;
        }
        if (doubts.size() == DOUBTS_MAX) {
            Optional<PeerId> displaced = oldestUnknown();
            if (displaced.isEmpty() && isUnknown(account)) {
                return false;
            }
            remove(displaced.orElseGet(() -> doubts.keySet().iterator().next()));
        }
        putLast(account, new Doubt());
        return true;
    }

    /** Adds an account that was not compared since the last gap, if that leaves room for urgent ones. */
    void survey(PeerId account) {
        if (!isCompared(account) && doubts.size() < DOUBTS_MAX / 2) {
            add(account);
        }
    }

    /** Queues every account of the ledger. */
    void addAll() {
        watchUnclosed(MoneyTerms.DAY);
        ledger.books().accounts().limit(ACCOUNTS_MAX).forEach(backlog::add);
    }

    /** After an absence of over a day, earlier comparisons say nothing. */
    void reset(long absentSeconds) {
        compared.clear();
        watchUnclosed(absentSeconds);
        renew();
    }

    /** Makes all doubts due again. */
    void renew() {
        for (Doubt doubt : doubts.values()) {
            doubt.tries = 0;
            doubt.restsUntilSeconds = 0;
        }
    }

    void remove(PeerId account) {
        doubts.remove(account);
        unknown.remove(account);
    }

    /** Takes the accounts for the next question. At most half of them are unknown. */
    List<PeerId> next(int most) {
        for (Iterator<PeerId> all = backlog.iterator(); all.hasNext() && doubts.size() < DOUBTS_MAX / 2; all.remove()) {
            add(all.next());
        }
        List<PeerId> due = doubts.entrySet().stream()
                .filter(doubt -> doubt.getValue().restsUntilSeconds <= clock.seconds())
                .map(Map.Entry::getKey)
                .toList();
        Stream<PeerId> strangers = due.stream().filter(this::isUnknown).limit(most / 2);
        List<PeerId> next = Stream.concat(strangers, due.stream().filter(account -> !isUnknown(account)))
                .limit(most)
                .toList();
        for (PeerId account : next) {
            Doubt doubt = Objects.requireNonNull(doubts.get(account));
            doubt.answers.clear();
            putLast(account, doubt);
        }
        return next;
    }

    /** Keeps comparing an account for as long as a lock of that time can still move its money. */
    void watch(PeerId account, long sinceSeconds) {
        add(account);
        Doubt doubt = doubts.get(account);
        if (doubt != null) {
            doubt.watchedUntilSeconds = Math.max(doubt.watchedUntilSeconds, sinceSeconds + watchedSeconds);
            doubt.tries = 0;
        }
    }

    /** Watches everybody whom a lock pays or charges, because only the jury knows what became of it. */
    void watchParties(MoneyLock lock) {
        Stream.of(List.of(lock.account(), lock.provider()), lock.witnesses(), lock.meters())
                .flatMap(List::stream)
                .forEach(party -> watch(party, clock.seconds()));
    }

    /** The claims on a lock that has expired unclosed may have come and gone without this node. */
    private void watchUnclosed(long absentSeconds) {
        long now = clock.seconds();
        for (Held held : ledger.held().all()) {
            if (held.lock.deadlineSeconds() < now
                    && held.gossipedUntilSeconds() > now - absentSeconds
                    && !held.isClosed()
                    && !held.isAncestor()) {
                watchParties(held.lock);
            }
        }
    }

    /** The balance of an account may include all income up to then. */
    void noteRaised(PeerId account, long seconds) {
        Doubt doubt = doubts.get(account);
        if (doubt != null) {
            doubt.expected.opened(seconds);
        }
    }

    private void putLast(PeerId account, Doubt doubt) {
        remove(account);
        doubts.put(account, doubt);
        if (isUnknown(account)) {
            unknown.add(account);
        }
    }

    private Optional<PeerId> oldestUnknown() {
        for (Iterator<PeerId> all = unknown.iterator(); all.hasNext(); all.remove()) {
            PeerId account = all.next();
            if (isUnknown(account)) {
                return Optional.of(account);
            }
        }
        return Optional.empty();
    }

    void checkpoint(Checkpoint out) {
        doubts.forEach((account, doubt) -> {
            if (doubt.isWatched()) {
                out.add(new CatchUpEntry.Corrected(doubt.watchedUntilSeconds - watchedSeconds, account, 0));
            }
            doubt.expected.checkpoint(account, out);
        });
    }
}
