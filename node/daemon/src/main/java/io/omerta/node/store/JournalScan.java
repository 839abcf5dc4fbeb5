package io.omerta.node.store;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What the bytes of a journal file hold.
 *
 * @param entries how many are intact, from the first one on
 * @param goodBytes length of the file up to the end of the last intact entry
 * @param checksum with which the last intact entry ends
 * @param damage what is wrong with the bytes that follow, or null if there are none or an append was cut off there
 * @param isEarlierVersion whether it has the mark of an earlier version
 */
record JournalScan(int entries, long goodBytes, int checksum, @Nullable String damage, boolean isEarlierVersion) {
    private static final int SECTOR_BYTES = 512;

    /** Reads as far as everything is right, and gives each entry away. */
    static JournalScan of(ByteBuffer file, Consumer<byte[]> taker) {
        int common = Math.min(JournalFormat.MARK_BYTES, file.remaining());
        Optional<ByteBuffer> earlier = JournalFormat.earlierMarks()
                .filter(mark -> begins(file, mark, common))
                .findFirst();
        boolean isEarlier = earlier.isPresent();
        if (!isEarlier && !begins(file, JournalFormat.mark(), common)) {
            return empty("this is not a journal, or is from a newer version");
        }
        if (common < JournalFormat.MARK_BYTES) {
            return empty(null);
        }
        int entries = 0;
        int checksum = JournalFormat.seed(earlier.orElseGet(JournalFormat::mark));
        int at = JournalFormat.MARK_BYTES;
        while (file.limit() - at >= JournalFormat.HEADER_BYTES) {
            int length = file.getInt(at);
            int header = file.getInt(at + Integer.BYTES);
            if (header != JournalFormat.lengthChecksum(checksum, length) || length < 0) {
                return new JournalScan(
                        entries, at, checksum, unwritten(file, at, "an entry has a wrong length"), isEarlier);
            }
            int begin = at + JournalFormat.HEADER_BYTES;
            if (file.limit() - begin - JournalFormat.TRAILER_BYTES < length) {
                break;
            }
            byte[] entry = new byte[length];
            file.get(begin, entry);
            int end = JournalFormat.checksum(header, ByteBuffer.wrap(entry));
            if (file.getInt(begin + length) != end) {
                return new JournalScan(entries, at, checksum, "an entry has a wrong checksum", isEarlier);
            }
            taker.accept(entry);
            entries++;
            checksum = end;
            at = begin + length + JournalFormat.TRAILER_BYTES;
        }
        return new JournalScan(entries, at, checksum, null, isEarlier);
    }

    private static boolean begins(ByteBuffer file, ByteBuffer mark, int bytes) {
        return file.slice(0, bytes).equals(mark.slice(0, bytes));
    }

    private static JournalScan empty(@Nullable String damage) {
        return new JournalScan(0, 0, JournalFormat.seed(JournalFormat.mark()), damage, false);
    }

    /** Whether the damage is that of a power failure, behind what is known to be synced. */
    boolean isTorn(ByteBuffer file, long syncedBytes) {
        return damage != null && hasGap(file) && (syncedBytes <= goodBytes || syncedBytes > file.limit());
    }

    /** Whether something may be missing that was synced. */
    boolean isDoubtful(ByteBuffer file, long syncedBytes) {
        return syncedBytes > goodBytes || (syncedBytes == 0 && isTorn(file, syncedBytes));
    }

    /**
     * Whether a part of the file behind the last intact entry was never written: a system that loses its power while a file grows
     * leaves zeros there, in whole sectors.
     */
    private boolean hasGap(ByteBuffer file) {
        for (int sector = (int) goodBytes / SECTOR_BYTES; sector * SECTOR_BYTES < file.limit(); sector++) {
            int from = Math.max((int) goodBytes, sector * SECTOR_BYTES);
            int to = Math.min(file.limit(), (sector + 1) * SECTOR_BYTES);
            if (from < to && file.slice(from, to - from).mismatch(ByteBuffer.allocate(to - from)) < 0) {
                return true;
            }
        }
        return false;
    }

    /** A file system that was stopped while a file grew may leave zeros at its end: no damage, as nothing was there. */
    private static @Nullable String unwritten(ByteBuffer file, int from, String damage) {
        for (int at = from; at < file.limit(); at++) {
            if (file.get(at) != 0) {
                return damage;
            }
        }
        return null;
    }
}
