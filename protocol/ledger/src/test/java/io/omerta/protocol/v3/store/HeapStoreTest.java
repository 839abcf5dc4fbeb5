package io.omerta.protocol.v3.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HeapStoreTest {
    @Test
    void tablesAreAlikeOnlyWithEqualRowsWhateverTheirOrder() {
        HeapStore first = new HeapStore();
        Table<Long, Long> one = first.history("rows", Codec.LONG, Codec.LONG);
        Table<Long, Long> other = first.sibling().history("rows", Codec.LONG, Codec.LONG);
        one.put(1L, 1L);
        one.put(2L, 2L);
        other.put(2L, 2L);
        assertNotEquals(one.likeness(), other.likeness());
        other.put(1L, 1L);
        assertEquals(one.likeness(), other.likeness());

        // The later values are beyond those that siblings share.
        for (long value = 10; value < 30; value += 2) {
            one.put(1L, value);
            other.put(1L, value + 1);
            assertNotEquals(one.likeness(), other.likeness());
        }
    }

    @Test
    void commonSummariesBehaveLikeSeparateMapsInTheOrderOfInsertion() {
        Random random = new Random(1);
        List<HeapStore> stores = new ArrayList<>(List.of(new HeapStore()));
        List<Map<Integer, Integer>> models = new ArrayList<>(List.of(new LinkedHashMap<>()));
        for (int step = 1; step <= 20_000; step++) {
            int index = random.nextInt(stores.size());
            Map<Integer, Integer> summary =
                    stores.get(index).commonSummary("rows", Codec.of(Integer.class), Codec.of(Integer.class));
            Map<Integer, Integer> model = models.get(index);
            // The keys drift, so that rows fall out of use and their numbers return.
            int key = step / 50 + random.nextInt(30);
            int choice = random.nextInt(100);
            if (step % 2_500 == 0) {
                boolean copies = step % 5_000 != 0;
                stores.add(copies ? stores.get(index).copy() : stores.get(index).sibling());
                models.add(copies ? new LinkedHashMap<>(model) : new LinkedHashMap<>());
            } else if (choice == 0) {
                summary.clear();
                model.clear();
            } else if (choice < 4) {
                assertEquals(
                        model.keySet().removeIf(each -> each % 3 == key % 3),
                        summary.keySet().removeIf(each -> each % 3 == key % 3));
            } else if (choice < 35) {
                assertEquals(model.remove(key), summary.remove(key));
            } else {
                assertEquals(model.put(key, choice % 3), summary.put(key, choice % 3));
            }
            assertEquals(model.get(key + 1), summary.get(key + 1));
            assertEquals(List.copyOf(model.entrySet()), List.copyOf(summary.entrySet()));
            assertEquals(model.size(), summary.size());
            Map<Integer, Integer> changed =
                    stores.get(index).copy().commonSummary("rows", Codec.of(Integer.class), Codec.of(Integer.class));
            assertEquals(summary, changed);
            changed.remove(key);
            changed.put(key + choice % 2, 1);
            assertEquals(new TreeMap<>(changed).equals(model), changed.equals(summary));
            assertEquals(changed.equals(summary), summary.equals(changed));
            changed.clear();
        }
    }

    @Test
    void siblingsAndCopiesBehaveLikeSeparateMaps() {
        Random random = new Random(1);
        List<HeapStore> stores = new ArrayList<>(List.of(new HeapStore()));
        List<Map<Integer, Integer>> expected = new ArrayList<>(List.of(new TreeMap<>()));
        for (int step = 0; step < 5_000; step++) {
            int index = random.nextInt(stores.size());
            Table<Integer, Integer> table =
                    stores.get(index).history("rows", Codec.of(Integer.class), Codec.of(Integer.class));
            int key = random.nextInt(100);
            assertEquals(expected.get(index).get(key), table.get(key));
            if (step % 500 == 0) {
                boolean copies = step % 1_000 == 0;
                stores.add(copies ? stores.get(index).copy() : stores.get(index).sibling());
                expected.add(copies ? new TreeMap<>(expected.get(index)) : new TreeMap<>());
            } else if (random.nextInt(4) == 0) {
                table.remove(key);
                expected.get(index).remove(key);
            } else {
                int value = 10 * key + random.nextInt(8);
                table.put(key, value);
                expected.get(index).put(key, value);
            }
        }
        List<Integer> values = new ArrayList<>();
        stores.get(3)
                .<Integer, Integer>history("rows", Codec.of(Integer.class), Codec.of(Integer.class))
                .forEach(values::add);
        assertEquals(
                List.copyOf(expected.get(3).values()), values.stream().sorted().toList());
    }
}
