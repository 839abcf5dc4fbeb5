package io.omerta.protocol.peer.v3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.peer.JournalAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;

/** Wherever a journal is cut, its thinned beginning and its rest restore the peer that the whole does. */
class JournalThinningTest {
    private static final int CUTS = Integer.getInteger("omerta.thinning.cuts", 3);

    private final Town town = Town.founded(3, 1);

    private static List<Object> restored(Resident resident, List<byte[]> journal) {
        resident.journal = new ArrayList<>(journal);
        resident.restart();
        return List.of(
                resident.peer().fingerprint(),
                resident.peer().members().number(),
                List.copyOf(resident.timers.keySet()));
    }

    private static List<byte[]> thinned(Resident resident, List<byte[]> journal, int cut, LongPredicate fits) {
        List<byte[]> entries = new ArrayList<>(
                JournalAccess.thinning(resident.setup(), 20_000).thinned(journal.subList(0, cut), fits));
        entries.addAll(journal.subList(cut, journal.size()));
        return entries;
    }

    private static long bytes(List<byte[]> journal) {
        return journal.stream().mapToLong(entry -> entry.length).sum();
    }

    @Test
    void endedSessionsLeaveLittleAndARunningOneAll() {
        Resident consumer = town.get(1);
        Resident provider = town.get(2);
        for (int i = 0; i < 3; i++) {
            List<Rental> rentals =
                    List.of(consumer.rent(provider, 2 * Town.CREDIT), consumer.rent(provider, 2 * Town.CREDIT));
            town.run(900);
            for (Rental rental : rentals) {
                assertTrue(rental.isRunning());
                rental.stop();
                town.run(100);
            }
        }
        town.run(4_000);
        Rental running = consumer.rent(provider, 2 * Town.CREDIT);
        town.run(30);
        assertTrue(running.isRunning());

        Random random = new Random(1);
        for (Resident resident : List.of(consumer, provider)) {
            List<byte[]> journal = List.copyOf(resident.journal);
            List<Object> whole = restored(resident, journal);
            long kept = bytes(thinned(resident, journal, journal.size(), held -> true));
            assertTrue(kept < bytes(journal) / 5, kept + " bytes of " + bytes(journal));
            for (int i = 0; i < CUTS; i++) {
                int cut = i == 0 ? journal.size() : random.nextInt(journal.size() + 1);
                assertEquals(whole, restored(resident, thinned(resident, journal, cut, held -> true)), "cut " + cut);
            }
            List<byte[]> partly = thinned(resident, journal, journal.size(), held -> held < 30_000);
            assertTrue(bytes(partly) > kept, "the heap did not suffice");
            assertEquals(whole, restored(resident, partly));
        }
    }
}
