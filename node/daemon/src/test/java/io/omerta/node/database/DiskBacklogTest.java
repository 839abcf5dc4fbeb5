package io.omerta.node.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskBacklogTest {
    @TempDir
    Path folder;

    private int decoded;
    private final Codec<Long> counted = Codec.LONG.map(
            value -> {
                decoded++;
                return value;
            },
            value -> value);

    private Map<Long, Long> backlog(Store store) {
        return store.backlog("rows", Codec.LONG, counted);
    }

    private static void assertSameInOrder(Map<Long, Long> expected, Map<Long, Long> actual) {
        assertEquals(List.copyOf(expected.entrySet()), List.copyOf(actual.entrySet()));
        assertEquals(expected, actual);
    }

    /** With falling keys, so that their order is not that of insertion. */
    private static Map<Long, Long> rows(int count) {
        Map<Long, Long> rows = new LinkedHashMap<>();
        LongStream.range(0, count).forEach(i -> rows.put(-i, i));
        return rows;
    }

    @Test
    void itBehavesLikeAnOrderedMapAndKeepsExactlyWhatWasCommitted() {
        SplittableRandom random = new SplittableRandom(1);
        Map<Long, Long> kept = new LinkedHashMap<>();
        for (int life = 0; life < 6; life++) {
            Map<Long, Long> model = new LinkedHashMap<>(kept);
            try (DiskStore store = DiskStore.open(folder)) {
                Map<Long, Long> backlog = backlog(store);
                for (int step = 0; step < 400; step++) {
                    long key = random.nextLong(30);
                    long value = random.nextLong(5);
                    switch (random.nextInt(16)) {
                        case 0, 1, 2, 3 -> assertEquals(model.put(key, value), backlog.put(key, value));
                        case 4, 5, 6 ->
                            assertEquals(model.merge(key, value, Long::sum), backlog.merge(key, value, Long::sum));
                        case 7, 8, 9 -> assertEquals(model.remove(key), backlog.remove(key));
                        case 10 ->
                            List.of(model, backlog).forEach(map -> map.values().removeIf(old -> old == value));
                        case 11, 12 -> assertSameInOrder(model, backlog);
                        case 13 -> store.dropCache();
                        default -> {
                            store.commit();
                            kept = new LinkedHashMap<>(model);
                        }
                    }
                }
            }
        }
    }

    @Test
    void itShowsNoUncommittedRowOfTheNextTable() {
        try (DiskStore store = DiskStore.open(folder)) {
            Map<Long, Long> next = store.backlog("rows.more", Codec.LONG, Codec.LONG);
            next.putAll(rows(5));
            backlog(store).putAll(rows(3));

            assertSameInOrder(rows(5), next);
            assertSameInOrder(rows(3), backlog(store));
        }
    }

    @Test
    void aStartReadsNoRowAndAnEqualRowIsNoChange() {
        try (DiskStore store = DiskStore.open(folder)) {
            backlog(store).putAll(rows(600));
            store.commit();
        }
        try (DiskStore store = DiskStore.open(folder)) {
            assertEquals(600, backlog(store).size());
            assertEquals(0, decoded);
            assertEquals(7, backlog(store).put(-7L, 7L));
            assertEquals(1, decoded);
            assertFalse(store.needsCommit(store.takeChanges()));

            backlog(store).clear();
            assertSameInOrder(Map.of(), backlog(store));
        }
    }

    @Test
    void theSummaryOfAnEarlierFormatOpensWholeForAReaderAndAWriter() {
        Map<Long, Long> rows = rows(DiskTable.CHANGES_MAX * 4 / 3); // so part of the index waits in the draft
        try (DiskStore store = DiskStore.open(folder)) {
            Map<Long, Long> summary = store.summary("rows", Codec.LONG, Codec.LONG);
            summary.putAll(rows);
            List.of(rows, summary).forEach(map -> map.keySet().removeIf(key -> key % 5 == 0));
            store.commit();
        }
        try (DiskStore reader = DiskStore.read(folder)) {
            assertSameInOrder(rows, backlog(reader));
        }
        try (DiskStore crashing = DiskStore.open(folder)) {
            assertSameInOrder(rows, backlog(crashing));
        }
        try (DiskStore store = DiskStore.open(folder)) {
            List.of(rows, backlog(store)).forEach(map -> map.put(5L, 5L));
            store.commit();
        }
        try (DiskStore store = DiskStore.open(folder)) {
            assertSameInOrder(rows, backlog(store));
        }
    }

    @Test
    void changesThatHaveLeftTheHeapAreReadAndAreCommittedWithTheRestOrNotAtAll() {
        for (boolean fails : List.of(true, false)) {
            try (DiskStore store = DiskStore.open(folder)) {
                Table<Long, Long> table = store.history("table", Codec.LONG, Codec.LONG);
                store.commit();
                assertNull(table.get(0L));
                rows(DiskTable.CHANGES_MAX).forEach(table::put);
                store.dropCache();
                assertEquals(7, table.get(-7L));
                if (fails) {
                    store.lazySummary("lazy", Codec.LONG, Codec.LONG).put(1L, 1L);
                    store.commitLazy();
                } else {
                    Changes inTheHeap = store.takeChanges();
                    assertEquals(List.of(), inTheHeap.all());
                    assertTrue(store.needsCommit(inTheHeap));
                    store.write(inTheHeap);
                }
            }
        }
        try (DiskStore store = DiskStore.open(folder)) {
            assertEquals(7, store.history("table", Codec.LONG, Codec.LONG).get(-7L));
        }
    }
}
