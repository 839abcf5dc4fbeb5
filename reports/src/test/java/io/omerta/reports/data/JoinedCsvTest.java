package io.omerta.reports.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinedCsvTest {
    private static final String[] SIGNS = {"a", "7", ",", "\"", "\r", "\n", "é", "=", " "};

    @TempDir
    private Path folder;

    @Test
    void joiningGivesTheTableThatWritingAllRowsAtOnceGives() throws IOException {
        Random random = new Random(1);
        List<List<String>> whole = new ArrayList<>();
        List<JoinedCsv.Part> parts = new ArrayList<>();
        for (int part = 0; part < 30; part++) {
            String before = text(random);
            String after = text(random);
            List<List<String>> rows = new ArrayList<>();
            for (int row = random.nextInt(3) * 300; row > 0; row--) {
                rows.add(List.of(text(random), text(random)));
            }
            rows.forEach(row -> whole.add(List.of(before, row.get(0), row.get(1), after)));
            parts.add(new JoinedCsv.Part(
                    write("part" + part, List.of("a,\"b", "c"), rows), Map.of("first", before), Map.of("last", after)));
        }

        assertEquals(read(write("whole", List.of("first", "a,\"b", "c", "last"), whole)), joined(parts));
    }

    @Test
    void aColumnThatAPartLacksIsEmptyInItsRows() throws IOException {
        Path one = write("one", List.of("a", "b"), List.of(List.of("1", "2")));
        Path two = write("two", List.of("c", "a"), List.of(List.of("3", "4")));

        assertEquals(
                "a,b,c,point\r\n1,2,,0\r\n4,,3,1\r\n",
                joined(List.of(
                        new JoinedCsv.Part(one, Map.of(), Map.of("point", "0")),
                        new JoinedCsv.Part(two, Map.of(), Map.of("point", "1")))));
    }

    @Test
    void aPartThatIsCutOffAnywhereIsNamed() throws IOException {
        Path file = write("cut", List.of("a"), List.of(List.of("1"), List.of("2")));
        byte[] bytes = Files.readAllBytes(file);
        for (int length = 0; length < bytes.length; length++) {
            Files.write(file, Arrays.copyOf(bytes, length));
            assertTrue(assertThrows(
                            JoinedCsv.DamagedException.class,
                            () -> joined(List.of(new JoinedCsv.Part(file, Map.of(), Map.of()))))
                    .getMessage()
                    .startsWith(file.toString()));
        }
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(10) == 0 ? 400 : random.nextInt(4), 0, SIGNS.length)
                .forEach(sign -> text.append(SIGNS[sign]));
        return text.toString();
    }

    private Path write(String name, List<String> columns, List<List<String>> rows) throws IOException {
        Path file = folder.resolve(name);
        CsvInBlocks.write(file, columns, rows, (row, table) -> table.row(row));
        return file;
    }

    private String joined(List<JoinedCsv.Part> parts) throws IOException {
        JoinedCsv.write(folder.resolve("joined"), parts);
        return read(folder.resolve("joined"));
    }

    private static String read(Path file) throws IOException {
        try (InputStream text = new GZIPInputStream(Files.newInputStream(file))) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
