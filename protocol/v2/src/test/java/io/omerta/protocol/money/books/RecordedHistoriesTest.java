package io.omerta.protocol.money.books;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * The books answer random histories of attacks as a separate implementation of the same rules did, which recomputes everything
 * for each question. The README beside the recorded histories says how they are made.
 */
class RecordedHistoriesTest {
    @Test
    void answersRecordedHistoriesAsTheReferenceDid() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(RecordedHistoriesTest.class.getResourceAsStream("histories.jsonl.gz"))) {
            assertEquals(300, replay(in));
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "omerta.money.histories", matches = ".+")
    void answersAllHistoriesOfAFolderAsTheReferenceDid() throws IOException {
        int histories = 0;
        try (Stream<Path> files = Files.list(Path.of(System.getProperty("omerta.money.histories")))) {
            for (Path file : files.sorted().toList()) {
                try (InputStream in = Files.newInputStream(file)) {
                    histories += replay(in);
                }
            }
        }
        assertTrue(histories > 0, "the folder holds no history");
        System.out.println(histories + " histories answered as recorded");
    }

    private static int replay(InputStream compressed) throws IOException {
        int histories = 0;
        HistoryReplay replay = new HistoryReplay();
        try (JsonLines lines = new JsonLines(new GZIPInputStream(compressed))) {
            Object answer = "";
            for (Map<String, Object> line = lines.next(); line != null; line = lines.next()) {
                String op = (String) line.remove("op");
                if (op.equals("history")) {
                    replay = new HistoryReplay();
                    replay.seed = (long) line.get("seed");
                    histories++;
                } else if (op.equals("answer")) {
                    assertEquals(line, answer, "history " + replay.seed);
                } else {
                    answer = replay.take(op, line);
                }
            }
        }
        return histories;
    }

    static List<String> list(Map<String, Object> line, String name) {
        @SuppressWarnings("unchecked")
        List<String> texts = (List<String>) line.getOrDefault(name, List.of());
        return texts;
    }
}
