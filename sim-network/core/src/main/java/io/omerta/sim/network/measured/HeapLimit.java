package io.omerta.sim.network.measured;

import java.util.Locale;
import java.util.function.Supplier;

/**
 * How many rows, links or hosts of a data file the heap has room for. Java collects a full heap for a long time before it gives up, so a
 * file is counted before it is parsed.
 *
 * @param textBytes taken by the file itself
 */
public record HeapLimit(long heapBytes, long textBytes) {
    /** A shorter text is not what has filled the heap. */
    private static final int HARMLESS_TEXTS_PER_HEAP = 256;

    /** In the heap of this process, which holds the file as bytes and as text. */
    public static HeapLimit of(String text) {
        return new HeapLimit(Runtime.getRuntime().maxMemory(), 2L * text.length());
    }

    /** The lines that are neither blank nor comments. */
    public static long rows(String text) {
        return text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .count();
    }

    /** Runs a reader. Sizes are estimates, so a file within the limits may still not fit; that is an error of the file too. */
    public static <T> T reading(String text, Supplier<T> reader) {
        return of(text).reading(reader);
    }

    /** The same for a later step, which no longer has the text. */
    public <T> T reading(Supplier<T> reader) {
        try {
            return reader.get();
        } catch (OutOfMemoryError full) {
            if (textBytes / 2 < heapBytes / HARMLESS_TEXTS_PER_HEAP) {
                throw full;
            }
            throw error(0, "the file does not fit", 2.0 * heapBytes);
        }
    }

    /** How many items fit, rounded down to two digits. */
    public long most(int bytesEach) {
        return rounded(Math.max(0, heapBytes - textBytes) / bytesEach);
    }

    /** @throws DataError if there are more than {@link #most} */
    public void require(long count, String noun, int bytesEach, long line) {
        if (count > most(bytesEach)) {
            throw beyond(most(bytesEach), noun, line, (double) count * bytesEach);
        }
    }

    /** The same for hosts, of which each pair takes room. */
    void requireHosts(long count, int bytesEachPair) {
        long most = (long) Math.sqrt((double) most(bytesEachPair));
        if (count > most) {
            throw beyond(most, "host", 0, (double) count * count * bytesEachPair);
        }
    }

    private DataError beyond(long most, String noun, long line, double neededBytes) {
        return error(
                line, "the file has more than the limit of " + FileNotes.count(most, noun), textBytes + neededBytes);
    }

    private DataError error(long line, String what, double neededBytes) {
        return new DataError(
                line,
                String.format(Locale.ROOT, "%s in a heap of %,d MiB", what, heapBytes >> 20),
                String.format(
                        Locale.ROOT,
                        "keep a part of the file, or raise the heap, such as with OMERTA_JAVA_OPTS=-Xmx%.0fg",
                        Math.ceil(2 * neededBytes / (1 << 30))));
    }

    private static long rounded(long count) {
        return count < 100 ? count : 10 * rounded(count / 10);
    }
}
