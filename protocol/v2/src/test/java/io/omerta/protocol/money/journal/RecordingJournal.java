package io.omerta.protocol.money.journal;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.MoneyEffects;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;

/** A journal whose entries are read back from their stored form. */
public final class RecordingJournal implements MoneyEffects {
    public final Journal journal = new Journal();
    public final List<JournalEntry> entries = new ArrayList<>();

    public RecordingJournal() {
        journal.writeTo(this);
    }

    public static List<JournalEntry> decoded(Checkpoint checkpoint) {
        return checkpoint.encoded().stream()
                .map(bytes -> EntryCodec.decode(bytes).orElseThrow())
                .toList();
    }

    public <E> List<E> all(Class<E> type) {
        return entries.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public void send(PeerId to, Parcel payload) {
        throw new AssertionError("a journal sends nothing");
    }

    @Override
    public void append(byte[] entry) {
        entries.add(EntryCodec.decode(entry).orElseThrow());
    }

    @Override
    public boolean keepsEntries() {
        return true;
    }
}
