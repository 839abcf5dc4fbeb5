package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.OnlineEntry;
import io.omerta.protocol.money.ledger.LedgerView;
import java.util.List;

/** The intervals in which a node was online. Only an hour that lies within one of them confirms a statement. */
public final class OnlineStatus {
    /** A shorter interruption only adds to the delay of gossip. */
    private static final long GAP_SECONDS = 300;

    private long lastOnlineSeconds = Long.MIN_VALUE / 2;
    private boolean isOnline;

    private final LedgerView ledger;
    private final Books books;
    private final long foundedSeconds;
    private final Journal journal;
    private final MoneyClock clock;
    private final List<RiskEvent> events;

    OnlineStatus(LedgerView ledger, long foundedSeconds, Journal journal, MoneyClock clock, List<RiskEvent> events) {
        this.ledger = ledger;
        this.books = ledger.books();
        this.foundedSeconds = foundedSeconds;
        this.journal = journal;
        this.clock = clock;
        this.events = events;
    }

    public boolean isOnline() {
        return isOnline;
    }

    /** The last tick at which the node was online. It is journalled. */
    public long lastOnlineSeconds() {
        return lastOnlineSeconds;
    }

    /** Begins an interval, unless one is open. */
    public void begin() {
        if (!isOnline) {
            record(new OnlineEntry.Online(clock.seconds()));
        }
    }

    /** Extends the open interval to now. */
    public void extend() {
        record(new OnlineEntry.StillOnline(clock.seconds()));
    }

    /** Ends an interval that was not extended in time; true if so. Must run before the ledger advances, or an hour could end in the gap. */
    public boolean endIfLapsed() {
        boolean hasLapsed = isOnline && clock.seconds() - lastOnlineSeconds > GAP_SECONDS;
        if (hasLapsed) {
            end(books.settledSeconds(), true);
        }
        return hasLapsed;
    }

    /** Ends the interval that was open when the node stopped. */
    public void endAtRestart() {
        if (isOnline) {
            end(books.settledSeconds(), false);
        }
    }

    /** Hours that ended before the gap was noticed must end in a replay too, so the interval includes them. */
    private void end(long settledSeconds, boolean hasLostContact) {
        long until = Math.max(lastOnlineSeconds, Math.min(settledSeconds, lastOnlineSeconds + GAP_SECONDS));
        journal.append(new OnlineEntry.Offline(until));
        events.add(new RiskEvent.WentOffline(until, hasLostContact));
        isOnline = false;
    }

    private void record(OnlineEntry entry) {
        journal.append(entry);
        replay(entry);
    }

    public void replay(OnlineEntry entry) {
        long seconds = entry.seconds();
        if (entry instanceof OnlineEntry.Offline) {
            end(seconds, false);
            return;
        }
        if (entry instanceof OnlineEntry.Online) {
            if (isOnline) {
                events.add(new RiskEvent.WentOffline(lastOnlineSeconds, false));
            }
            events.add(new RiskEvent.CameOnline(seconds, seconds - Math.max(lastOnlineSeconds, foundedSeconds)));
            isOnline = true;
        }
        lastOnlineSeconds = seconds;
    }

    public void checkpoint(Checkpoint out) {
        for (long[] interval : NeededIntervals.of(ledger, clock.seconds())) {
            out.addHistory(new OnlineEntry.Online(interval[0]));
            out.addHistory(new OnlineEntry.StillOnline(Math.min(interval[1], lastOnlineSeconds)));
            if (interval[1] <= lastOnlineSeconds + GAP_SECONDS) {
                out.addHistory(new OnlineEntry.Offline(interval[1]));
            }
        }
    }
}
