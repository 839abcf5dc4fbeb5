package io.omerta.node.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ShrinkingJournalTest {
    private static final List<Integer> WHOLE = numbers(0, 60);
    private static final List<Integer> COMPACTED = numbers(48, 60);

    @TempDir
    private Path folder;

    private final AtomicLong freeBytes = new AtomicLong(1L << 40);
    private FileJournal file;
    private ShrinkingJournal journal;

    @BeforeEach
    void open() {
        file = open(folder);
        journal = new ShrinkingJournal(file, 4_000, freeBytes::get);
    }

    @AfterEach
    void close() throws IOException {
        file.close();
    }

    private static FileJournal open(Path folder) {
        return FileJournal.open(folder.resolve("journal"), folder.resolve("mark"));
    }

    private static List<Integer> numbers(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    private void append(int from, int to) {
        numbers(from, to)
                .forEach(i -> journal.append(ByteBuffer.allocate(100).putInt(i).array()));
        journal.sync();
    }

    /** Keeps two of fifty entries, while ten more arrive. */
    private void compact(Consumer<CompactionStep> progress) {
        append(0, 50);
        try (ShrinkingJournal.Draft draft = journal.draft(progress)) {
            append(50, 60);
            draft.add(draft.replaced().subList(48, 50));
            draft.commit();
        }
    }

    private static void assertOpensWith(List<Integer> expected, Path folder) throws IOException {
        try (FileJournal again = open(folder)) {
            assertEquals(
                    expected,
                    again.readAll().stream()
                            .map(entry -> ByteBuffer.wrap(entry).getInt())
                            .toList());
            assertFalse(again.isDoubtful());
            assertFalse(Files.exists(folder.resolve("journal.next")));
        }
    }

    private void assertGoesOnWhole() throws IOException {
        assertFalse(Files.exists(folder.resolve("journal.next")));
        append(60, 61);
        close();
        assertOpensWith(numbers(0, 61), folder);
    }

    @ParameterizedTest
    @EnumSource
    void aCrashAtAnyStepLeavesOneWholeJournal(CompactionStep crash, @TempDir Path image) throws IOException {
        compact(step -> {
            if (step == crash) {
                CrashImage.copy(folder, image);
            }
        });

        List<Integer> old = crash == CompactionStep.CREATED ? numbers(0, 50) : WHOLE;
        assertOpensWith(crash.compareTo(CompactionStep.RENAMED) < 0 ? old : COMPACTED, image);
    }

    @Test
    void noEntryIsLostOrRepeatedWhileAnotherThreadCompacts() throws IOException {
        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Integer> appended = CompletableFuture.supplyAsync(() -> {
            int count = 0;
            for (; !isOver.get() && count < 9_000; count += 3) {
                append(count, count + 3);
            }
            return count;
        });
        for (int i = 0; i < 20; i++) {
            try (ShrinkingJournal.Draft draft = journal.draft(step -> {})) {
                draft.add(draft.replaced());
                draft.commit();
            }
        }
        isOver.set(true);
        int count = appended.join();

        assertThrows(JournalException.class, () -> open(folder), "the new file is locked");
        close();
        assertOpensWith(numbers(0, count), folder);
    }

    @Test
    void withoutRoomNoDraftIsBegun() throws IOException {
        append(0, 60);
        freeBytes.set(ShrinkingJournal.RESERVE_BYTES + journal.bytes() - 1);

        assertThrows(JournalException.class, () -> journal.draft(step -> {}));
        assertGoesOnWhole();
    }

    @Test
    void aDraftGivesWayWhenTheDiskFillsUp() throws IOException {
        assertThrows(JournalException.class, () -> compact(step -> freeBytes.set(1 << 20)));
        assertGoesOnWhole();
    }

    @Test
    void aDraftThatSomebodyDeletesReplacesNothing() throws IOException {
        assertThrows(
                JournalException.class,
                () -> compact(step -> folder.resolve("journal.next").toFile().delete()));
        assertGoesOnWhole();
    }

    @Test
    void aFailedWriteOfTheDraftLeavesTheJournalUsable() throws IOException {
        append(0, 60);
        try (ShrinkingJournal.Draft draft = journal.draft(step -> {})) {
            Thread.currentThread().interrupt(); // makes the next write fail
            assertThrows(JournalException.class, () -> draft.add(draft.replaced()));
            assertTrue(Thread.interrupted());
            assertThrows(JournalException.class, draft::commit);
        }
        assertGoesOnWhole();
    }

    @Test
    void itIsDueWhenItHasDoubledHoweverOftenItWasOpened() throws IOException {
        append(0, 30);
        assertFalse(journal.isDue());
        append(30, 50);
        assertTrue(journal.isDue());
        try (ShrinkingJournal.Draft draft = journal.draft(step -> {})) {
            draft.add(draft.replaced());
            draft.commit();
        }
        for (int entries = 50; entries < 130; entries += 20) {
            close();
            open();
            assertEquals(entries > 100, journal.isDue(), entries + " entries");
            append(entries, entries + 20);
        }
    }

    @Test
    void aFullJournalStopsTheNodeAndKeepsItsEntries() throws IOException {
        journal = new ShrinkingJournal(file, Long.MAX_VALUE, 6_000, freeBytes::get);
        append(0, 30);
        assertTrue(journal.isDue(), "halfway, whatever the threshold");
        append(30, 60);

        assertTrue(
                assertThrows(JournalException.class, () -> append(60, 61)).isPassing(),
                "a service manager restarts the node");
        close();
        assertOpensWith(WHOLE, folder);
    }
}
