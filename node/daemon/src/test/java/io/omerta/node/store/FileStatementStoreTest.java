package io.omerta.node.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.statement.StatementStore;
import io.omerta.protocol.wire.ByteString;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileStatementStoreTest {
    private static final ByteString STATEMENT = ByteString.of(new byte[] {1, 2, 3});

    private static StatementStore visible(Path file) {
        return new FileStatementStore(file, same -> new RandomAccessFile(file.toFile(), "rw"));
    }

    @Test
    void randomStatementsComeBackAndTheirSpaceIsUsedAgain(@TempDir Path folder) throws IOException {
        StatementStore store = visible(folder.resolve("file"));
        SplittableRandom random = new SplittableRandom(1);
        List<Map.Entry<Long, ByteString>> held = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            byte[] bytes = new byte[random.nextInt(1_200)];
            random.nextBytes(bytes);
            held.add(Map.entry(store.put(ByteString.of(bytes)), ByteString.of(bytes)));
            if (held.size() > 100) {
                Map.Entry<Long, ByteString> one = held.remove(random.nextInt(held.size()));
                assertEquals(one.getValue(), store.get(one.getKey()));
                store.release(one.getKey());
            }
        }
        assertTrue(Files.size(folder.resolve("file")) < 250_000, "3 MB were written, 60 kB held at a time");
    }

    @Test
    void noFileIsLeftInTheFolder(@TempDir Path folder) throws IOException {
        StatementStore store = FileStatementStore.in(folder).newStore();
        assertEquals(STATEMENT, store.get(store.put(STATEMENT)));
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of(), files.toList());
        }
    }

    @Test
    void statementsStayOnTheHeapWhileTheDiskRefusesThem(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("missing/file");
        StatementStore store = visible(file);
        long early = store.put(STATEMENT);
        Files.createDirectory(folder.resolve("missing"));
        long late = store.put(STATEMENT);
        assertEquals(List.of(STATEMENT, STATEMENT), List.of(store.get(early), store.get(late)));
        assertEquals(Integer.BYTES + STATEMENT.length(), Files.size(file));
    }

    @Test
    void damageIsReportedInsteadOfGossiped(@TempDir Path folder) throws IOException {
        StatementStore store = visible(folder.resolve("file"));
        long handle = store.put(STATEMENT);
        Files.write(folder.resolve("file"), new byte[64]);
        String message = String.valueOf(
                assertThrows(JournalException.class, () -> store.get(handle)).getMessage());
        assertTrue(message.contains("wrong checksum at byte 0; check the disk and restart the node"), message);
    }
}
