package io.omerta.protocol.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SlotsTest {
    private record Item(int hash, int number) {}

    @Test
    void exactlyWhatWasAddedAndNotRemovedIsFoundHoweverHashesCollide() {
        SplittableRandom random = new SplittableRandom(3);
        Slots<Item> slots = new Slots<>();
        List<Item> items = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            int hash = random.nextInt(-20, 20);
            if (random.nextInt(80) >= items.size()) {
                Item item = new Item(hash, i);
                items.add(item);
                slots.add(hash, item);
            } else {
                Item item = items.remove(random.nextInt(items.size()));
                slots.remove(item.hash(), item);
            }
            List<Item> found = new ArrayList<>();
            for (int slot = slots.first(hash); slot != Slots.NONE; slot = slots.next(slot)) {
                found.add(slots.get(slot));
            }
            found.sort(Comparator.comparingInt(Item::number));
            assertEquals(items.stream().filter(item -> item.hash() == hash).toList(), found);
            assertEquals(items.size(), slots.size());
        }
    }
}
