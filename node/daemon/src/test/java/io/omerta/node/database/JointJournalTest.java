package io.omerta.node.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.store.FileJournal;
import io.omerta.node.store.ShrinkingJournal;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.v3.store.Codec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JointJournalTest {
    @TempDir
    Path folder;

    private final List<String> effects = new ArrayList<>();
    private Map<Long, Long> rows;
    private boolean isCopy;

    /** One life, which ends without a sync. Returns the journal's entries at its start. */
    private List<Integer> live(Consumer<JointJournal> work) throws IOException {
        try (FileJournal file = FileJournal.open(folder.resolve("journal"));
                DiskStore store = DiskStore.open(folder)) {
            JointJournal.complete(store, file, isCopy);
            rows = store.summary("rows", Codec.LONG, Codec.LONG);
            List<Integer> entries =
                    file.readAll().stream().map(entry -> (int) entry[0]).toList();
            work.accept(new JointJournal(store, new ShrinkingJournal(file, 1 << 20, () -> Long.MAX_VALUE)));
            return entries;
        }
    }

    /** Sends first, then appends the same entry twice and changes the store. */
    private void call(JointJournal journal, int number) {
        journal.committing((now, input, host) -> {
                    host.send(1, new byte[0]);
                    host.append(new byte[] {(byte) number});
                    host.append(new byte[] {(byte) number});
                    rows.put((long) number, now);
                })
                .on(0, new Input.TimerFired(0), new ForwardedEffects(new NoEffects()) {
                    @Override
                    public void send(int to, byte[] payload) {
                        effects.add("send");
                    }

                    @Override
                    public void append(byte[] entry) {
                        effects.add("append");
                        journal.append(entry);
                    }
                });
    }

    @Test
    void aMessageWaitsForAllThatItsCallChanges() throws IOException {
        live(journal -> call(journal, 1));

        assertEquals(List.of("append", "send"), effects);
    }

    @Test
    void eachEntryArrivesOnceWhereverTheLastAppendWasCutOff() throws IOException {
        Path file = folder.resolve("journal");
        live(journal -> {
            call(journal, 1);
            journal.sync();
        });
        long before = Files.size(file);
        live(journal -> {
            call(journal, 2);
            call(journal, 3);
            journal.sync();
        });
        byte[] whole = Files.readAllBytes(file);

        for (int length = (int) before; length <= whole.length; length += 4) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertEquals(List.of(1, 1, 2, 2, 3, 3), live(journal -> {}));
        }
    }

    @Test
    void aJournalThatWasCopiedLaterThanItsStoreGetsNoEntryTwice() throws IOException {
        live(journal -> call(journal, 1));
        try (FileJournal later = FileJournal.open(folder.resolve("journal"))) {
            later.appendAll(List.of(new byte[] {1}, new byte[] {1}, new byte[] {2}));
            later.sync();
        }

        isCopy = true;
        assertEquals(List.of(1, 1, 2), live(journal -> {}));
        isCopy = false;
        assertEquals(List.of(1, 1, 2), live(journal -> {}));
    }

    @Test
    void aCallThatOnlyTheStoreHasReachesTheJournalAndNoCompactionIsUndone() throws IOException {
        live(journal -> {
            call(journal, 1);
            journal.sync();
            journal.replace(List.of(new byte[] {9}));
            call(journal, 2);
        });

        assertEquals(List.of(9, 2, 2), live(journal -> {}));
        assertEquals(List.of(9, 2, 2), live(journal -> {}));
        assertEquals(List.of(1L, 2L), List.copyOf(rows.keySet()));
    }
}
