package io.omerta.node.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries are numbers, of which only every hundredth is worth keeping. */
class ShrinkingJournalTest implements ShrinkingJournal.Listener {
    private static final int ENTRIES = 3_000;

    @TempDir
    private Path folder;

    private final Deque<Runnable> work = new ArrayDeque<>();
    private int shortenings;
    private int failures;

    @Override
    public void shortened(long fromBytes, long toBytes) {
        shortenings++;
    }

    @Override
    public void failed(Throwable cause) {
        failures++;
    }

    private static int number(byte[] entry) {
        return ByteBuffer.wrap(entry).getInt();
    }

    private static List<byte[]> hundredths(FileJournal.Snapshot snapshot) {
        List<byte[]> kept = new ArrayList<>();
        snapshot.forEach(kept::add);
        kept.removeIf(entry -> number(entry) % 100 != 0);
        return kept;
    }

    private FileJournal open() {
        return FileJournal.open(folder.resolve("journal"), folder.resolve("synced"));
    }

    /** The other thread gets to its work whenever it likes. */
    private List<Integer> written(Function<FileJournal.Snapshot, List<byte[]>> shortening) throws IOException {
        Random random = new Random(1);
        try (FileJournal file = open()) {
            ShrinkingJournal journal = new ShrinkingJournal(file, 4_000, shortening, work::add, this);
            for (int i = 0; i < ENTRIES; i++) {
                journal.append(ByteBuffer.allocate(Integer.BYTES).putInt(i).array());
                if (random.nextInt(20) == 0 || i == ENTRIES - 1) {
                    journal.sync();
                }
                if (!work.isEmpty() && random.nextInt(80) == 0) {
                    work.remove().run();
                }
            }
        }
        try (FileJournal again = open()) {
            assertFalse(again.isDoubtful());
            return again.readAll().stream().map(ShrinkingJournalTest::number).toList();
        }
    }

    @Test
    void whatIsWrittenWhileItIsShortenedFollowsWhatIsKept() throws IOException {
        List<Integer> numbers = written(ShrinkingJournalTest::hundredths);

        int whole =
                numbers.stream().filter(number -> number % 100 != 0).findFirst().orElseThrow();
        assertEquals(
                IntStream.range(0, ENTRIES)
                        .filter(number -> number % 100 == 0 || number >= whole)
                        .boxed()
                        .toList(),
                numbers);
        assertTrue(shortenings > 5 && numbers.size() < ENTRIES / 4, shortenings + " times, to " + numbers.size());
    }

    @Test
    void aFullJournalAsksForARestartAndKeepsItsEntries() throws IOException {
        try (FileJournal file = open()) {
            ShrinkingJournal journal =
                    new ShrinkingJournal(file, 1_000, 2_500, FileJournal.Snapshot::entries, Runnable::run, this);
            for (int i = 0; i < 3; i++) {
                journal.append(new byte[1_000]);
                journal.sync();
            }

            JournalException full = assertThrows(JournalException.class, () -> journal.append(new byte[1]));

            assertTrue(full.isPassing(), "a service manager restarts the node");
        }
        try (FileJournal again = open()) {
            assertFalse(again.isDoubtful());
            assertEquals(3, again.readAll().size());
        }
    }

    @Test
    void whatCannotBeShortenedStaysWholeAndIsTriedEverMoreRarely() throws IOException {
        List<Integer> numbers = written(snapshot -> {
            throw new IllegalStateException("a defect");
        });

        assertEquals(IntStream.range(0, ENTRIES).boxed().toList(), numbers);
        assertTrue(failures > 1 && failures < 8, failures + " times");
    }
}
