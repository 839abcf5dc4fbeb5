package io.omerta.node.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.store.JournalException;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskStoreTest {
    @TempDir
    Path folder;

    private static Table<Long, Long> table(Store store) {
        return store.history("table", Codec.LONG, Codec.LONG);
    }

    private static Map<Long, Long> summary(Store store) {
        return store.summary("summary", Codec.LONG, Codec.LONG);
    }

    private static List<Long> rows(Store store) {
        List<Long> rows = new ArrayList<>();
        table(store).forEach(rows::add);
        return rows;
    }

    private void fill(int commits) {
        try (DiskStore store = DiskStore.open(folder)) {
            for (long i = 0; i < commits; i++) {
                table(store).put(i, i);
                store.commit();
            }
        }
    }

    private Path file(String ending) throws IOException {
        try (Stream<Path> files = Files.list(DiskStore.folderIn(folder))) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void tablesBehaveLikeMapsAndKeepExactlyWhatWasCommitted() {
        SplittableRandom random = new SplittableRandom(1);
        Map<Long, Long> keptTable = new TreeMap<>();
        Map<Long, Long> keptSummary = new LinkedHashMap<>();
        for (int life = 0; life < 8; life++) {
            Map<Long, Long> table = new TreeMap<>(keptTable);
            Map<Long, Long> summary = new LinkedHashMap<>(keptSummary);
            try (DiskStore store = DiskStore.open(folder)) {
                for (int step = 0; step < 300; step++) {
                    long key = random.nextLong(30);
                    long value = random.nextLong(5);
                    List<Map<Long, Long>> both = List.of(summary, summary(store));
                    switch (random.nextInt(16)) {
                        case 0, 1, 2, 3 -> {
                            table.put(key, 10 * key + value);
                            table(store).put(key, 10 * key + value);
                        }
                        case 4, 5 -> {
                            table.remove(key);
                            table(store).remove(key);
                        }
                        case 6, 7, 8, 9 -> both.forEach(map -> map.merge(key, value, Long::sum));
                        case 10, 11 -> both.forEach(map -> map.remove(key));
                        case 12 -> both.forEach(map -> map.values().removeIf(old -> old == value));
                        case 13 -> both.forEach(map -> map.replaceAll((id, old) -> id < key ? value : old));
                        case 14 -> assertEquals(table.get(key), table(store).get(key));
                        default -> {
                            store.commit();
                            keptTable = new TreeMap<>(table);
                            keptSummary = new LinkedHashMap<>(summary);
                        }
                    }
                    assertEquals(List.copyOf(table.values()), rows(store));
                    assertEquals(
                            List.copyOf(summary.entrySet()),
                            List.copyOf(summary(store).entrySet()));
                }
            }
        }
    }

    @Test
    void aReaderSeesOneMomentOfARunningStoreAndWritesNothing() {
        try (DiskStore store = DiskStore.open(folder)) {
            table(store).put(1L, 1L);
            store.commit();
            try (DiskStore reader = DiskStore.read(folder)) {
                table(store).put(2L, 2L);
                store.commit();
                table(reader).put(3L, 3L);

                assertEquals(List.of(1L, 3L), rows(reader));
            }
            assertNull(table(store).get(3L));
        }
    }

    @Test
    void aReaderFindsNoDamageWhenAWriterHasDeletedItsFiles() throws IOException {
        fill(20);
        DiskStore.open(folder).close();
        try (DiskStore reader = DiskStore.read(folder)) {
            Files.delete(file(".sst"));

            reader.verify();

            assertEquals(20, rows(reader).size());
        }
    }

    @Test
    void aLogThatWasCutShortIsDamageAndStaysSo() throws IOException {
        fill(20);
        byte[] log = Files.readAllBytes(file(".log"));
        Files.write(file(".log"), Arrays.copyOf(log, log.length - 1));

        for (int start = 0; start < 2; start++) {
            assertEquals(
                    "it ends after 19 of 20 commits",
                    assertThrows(DamagedHistoryException.class, () -> DiskStore.open(folder))
                            .what());
        }
    }

    @Test
    void aChangedByteIsNeverReadAsARow() throws IOException {
        fill(400);
        DiskStore.open(folder).close();
        byte[] rows = Files.readAllBytes(file(".sst"));
        rows[100] ^= 1;
        Files.write(file(".sst"), rows);

        try (DiskStore store = DiskStore.open(folder)) {
            assertThrows(DamagedHistoryException.class, () -> rows(store));
            assertThrows(DamagedHistoryException.class, store::commit);
        }
        assertThrows(DamagedHistoryException.class, () -> DiskStore.open(folder));
    }

    @Test
    void rowsOfAnUnknownShapeAreRefusedAndAreNoDamage() {
        fill(1);
        try (DiskStore store = DiskStore.open(folder)) {
            JournalException refusal =
                    assertThrows(JournalException.class, () -> store.history("table", Codec.LONG, Codec.TEXT));

            assertTrue(refusal.getMessage().endsWith("upgrade omerta"), refusal.getMessage());
            assertFalse(refusal instanceof DamagedHistoryException);
        }
        try (DiskStore store = DiskStore.open(folder)) {
            assertEquals(List.of(0L), rows(store));
        }
    }

    /** Rows that were numbers and are texts now. A conversion is cut off at one of them. */
    private static Codec<String> texts(long crashAt) {
        return Codec.TEXT.replacing(List.of(Codec.LONG.map(
                number -> {
                    if (number == crashAt) {
                        throw new IllegalStateException("crash");
                    }
                    return "row " + number;
                },
                text -> 0L)));
    }

    private static void assertConverted(DiskStore store, Codec<String> codec, int count) {
        List<String> expected =
                LongStream.range(0, count).mapToObj(i -> "row " + i).toList();
        Table<Long, String> table = store.history("table", Codec.LONG, codec);
        assertEquals(expected, LongStream.range(0, count).mapToObj(table::get).toList());
        assertEquals(
                expected,
                List.copyOf(store.summary("summary", Codec.LONG, codec).values()));
    }

    @Test
    void rowsOfAnEarlierShapeAreConvertedOnceAlsoThroughACrash() {
        int count = 6_000;
        try (DiskStore store = DiskStore.open(folder)) {
            for (long i = 0; i < count; i++) {
                table(store).put(i, i);
                summary(store).put(-i, i);
            }
            store.commit();
        }
        try (DiskStore store = DiskStore.read(folder)) {
            assertConverted(store, texts(-1), count);
        }

        try (DiskStore store = DiskStore.open(folder)) {
            assertThrows(IllegalStateException.class, () -> store.summary("summary", Codec.LONG, texts(count - 1)));
        }
        try (DiskStore store = DiskStore.read(folder)) {
            assertTrue(assertThrows(JournalException.class, () -> store.summary("summary", Codec.LONG, texts(-1)))
                    .isPassing());
        }
        try (DiskStore store = DiskStore.open(folder)) {
            assertConverted(store, texts(-1), count);
        }

        try (DiskStore store = DiskStore.open(folder)) {
            assertConverted(store, Codec.TEXT, count);
        }
    }

    @Test
    void aDatabaseThatCannotBeCreatedIsNotDamaged() {
        JournalException refusal = assertThrows(
                JournalException.class, () -> new Database(folder.resolve("absent/history"), Database.Mode.WRITE));

        assertFalse(refusal instanceof DamagedHistoryException, refusal.getMessage());
    }

    @Test
    void anEarlierFormatIsRaisedWithTheFirstChange() {
        fill(1);
        try (DiskStore store = DiskStore.open(folder)) {
            store.write(new Changes().put(Keys.FORMAT, Keys.bytes(1)));
        }
        try (DiskStore store = DiskStore.open(folder)) {
            assertEquals(List.of(0L), rows(store));
            store.commit();
            assertArrayEquals(Keys.bytes(6), store.database().get(Keys.FORMAT));
        }
    }

    @Test
    void aLaterFormatIsRefusedAndNotRepaired() {
        try (DiskStore store = DiskStore.open(folder)) {
            store.commit();
            store.write(new Changes().put(Keys.FORMAT, Keys.bytes(DiskStore.FORMAT + 1)));
        }

        JournalException refusal = assertThrows(JournalException.class, () -> DiskStore.open(folder));

        assertTrue(refusal.getMessage().endsWith("upgrade omerta"), refusal.getMessage());
        assertFalse(refusal instanceof DamagedHistoryException);
    }
}
