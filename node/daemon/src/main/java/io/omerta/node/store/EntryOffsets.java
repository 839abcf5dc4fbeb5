package io.omerta.node.store;

import io.omerta.protocol.host.LazyEntries;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Notes where the entries of a journal file are while it is scanned, to read them again one at a time. */
final class EntryOffsets implements Consumer<byte[]> {
    private final IntStream.Builder offsets = IntStream.builder();
    private int next = JournalFormat.MARK_BYTES;

    @Override
    public void accept(byte[] entry) {
        offsets.add(next);
        next += JournalFormat.HEADER_BYTES + entry.length + JournalFormat.TRAILER_BYTES;
    }

    /** The entries that were scanned; to be called once. */
    List<byte[]> entriesOf(ByteBuffer file) {
        int[] records = offsets.build().toArray();
        return LazyEntries.of(records.length, i -> {
            byte[] entry = new byte[file.getInt(records[i])];
            file.get(records[i] + JournalFormat.HEADER_BYTES, entry);
            return entry;
        });
    }
}
