package io.omerta.protocol.money.journal;

import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.money.books.Opening;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/**
 * A short journal that replays to the same state as the full one. It has three sections: the openings of all accounts, the history
 * on which confirmations depend, in the order of time, and all other state in the order in which it was added.
 */
public final class Checkpoint {
    private record Timed(long seconds, Supplier<JournalEntry> entry) {}

    private final List<JournalEntry> openings = new ArrayList<>();
    private final List<Timed> history = new ArrayList<>();
    private final List<JournalEntry> state = new ArrayList<>();
    private final List<JournalEntry> end = new ArrayList<>();

    public void addOpening(Opening opening) {
        openings.add(new LedgerEntry.Opened(0, opening));
    }

    public void addHistory(JournalEntry entry) {
        addHistory(entry.seconds(), () -> entry);
    }

    /** Adds an entry that is built only when it is read, so that statements stay in their store. */
    public void addHistory(long seconds, Supplier<JournalEntry> entry) {
        history.add(new Timed(seconds, entry));
    }

    public void add(JournalEntry entry) {
        state.add(entry);
    }

    /** Adds an entry that is replayed after the state of all parts. */
    public void endWith(JournalEntry entry) {
        end.add(entry);
    }

    /** The entries, each encoded when it is read. Valid until the node's next input. */
    public List<byte[]> encoded() {
        history.sort(Comparator.comparingLong(Timed::seconds));
        List<byte[]> timed = LazyEntries.of(
                history.size(), i -> EntryCodec.encode(history.get(i).entry().get()));
        return LazyEntries.concat(
                LazyEntries.concat(encoded(openings), timed), LazyEntries.concat(encoded(state), encoded(end)));
    }

    private static List<byte[]> encoded(List<JournalEntry> entries) {
        return LazyEntries.of(entries.size(), i -> EntryCodec.encode(entries.get(i)));
    }
}
