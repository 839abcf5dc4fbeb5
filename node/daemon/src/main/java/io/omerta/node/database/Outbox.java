package io.omerta.node.database;

import io.omerta.node.store.FileJournal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The journal's entries on their way through the store. A commit holds those of its call. Before some are copied to the journal, the
 * store notes which, and where the journal ends. After a crash, that tells how many of them have arrived.
 */
final class Outbox {
    /** The entries of the call that made a commit. */
    record Letter(long commit, List<byte[]> entries) {}

    private final DiskStore store;

    /** The last that were copied. Their rows are removed with the next copy. */
    private List<Letter> copied = List.of();

    /** Where the journal ended before those. */
    private long journalEnd;

    /** What a crash has left uncopied. */
    private final List<Letter> left = new ArrayList<>();

    Outbox(DiskStore store) {
        this.store = store;
        byte[] noted = store.database().get(Keys.JOURNAL_END);
        ByteBuffer note = noted == null ? ByteBuffer.allocate(3 * Long.BYTES) : ByteBuffer.wrap(noted);
        journalEnd = note.getLong();
        long first = note.getLong();
        long last = note.getLong();
        List<Letter> begun = new ArrayList<>();
        store.database().scan(Keys.JOURNAL_ENTRIES, keyOf(first), (key, bytes) -> {
            Letter letter = new Letter(Keys.number(key), decode(bytes));
            (letter.commit() <= last ? begun : left).add(letter);
        });
        copied = begun;
    }

    /** Adds a call's entries to its changes. */
    Letter post(List<byte[]> entries, Changes changes) {
        Letter letter = new Letter(store.commits() + 1, entries);
        changes.put(keyOf(letter.commit()), encode(entries));
        return letter;
    }

    /** Must be called, with no other change of the journal in between, before the entries are appended. */
    void beginCopy(List<Letter> letters, long end) {
        Changes changes = new Changes();
        copied.forEach(letter -> changes.remove(keyOf(letter.commit())));
        changes.put(
                Keys.JOURNAL_END,
                ByteBuffer.allocate(3 * Long.BYTES)
                        .putLong(end)
                        .putLong(letters.get(0).commit())
                        .putLong(letters.get(letters.size() - 1).commit())
                        .array());
        store.database().write(changes);
        store.sync();
        copied = letters;
        journalEnd = end;
    }

    /** Whether the journal has had entries that the store cannot give it again. */
    boolean hasFed() {
        return FileJournal.hadEntries(journalEnd);
    }

    /** Gives the journal what a crash has kept from it. */
    void complete(FileJournal journal) {
        journal.appendMissing(journalEnd, entriesOf(copied));
        journal.sync();
        if (!left.isEmpty()) {
            beginCopy(List.copyOf(left), journal.end());
            journal.appendAll(entriesOf(left));
            journal.sync();
            left.clear();
        }
    }

    /** Forgets the entries whose copy has not begun. No message has depended on them. */
    void dropUncopied() {
        Changes changes = new Changes();
        left.forEach(letter -> changes.remove(keyOf(letter.commit())));
        store.database().write(changes);
        left.clear();
    }

    static List<byte[]> entriesOf(List<Letter> letters) {
        return letters.stream().flatMap(letter -> letter.entries().stream()).toList();
    }

    private static byte[] keyOf(long commit) {
        return Keys.join(Keys.JOURNAL_ENTRIES, commit);
    }

    private static byte[] encode(List<byte[]> entries) {
        ByteBuffer bytes = ByteBuffer.allocate(
                entries.stream().mapToInt(entry -> Integer.BYTES + entry.length).sum());
        entries.forEach(entry -> bytes.putInt(entry.length).put(entry));
        return bytes.array();
    }

    private static List<byte[]> decode(byte[] encoded) {
        List<byte[]> entries = new ArrayList<>();
        for (ByteBuffer bytes = ByteBuffer.wrap(encoded); bytes.hasRemaining(); ) {
            byte[] entry = new byte[bytes.getInt()];
            bytes.get(entry);
            entries.add(entry);
        }
        return entries;
    }
}
