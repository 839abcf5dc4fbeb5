package io.omerta.reports.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CsvInBlocksTest {
    private static final List<String> COLUMNS = List.of("source", "value");

    @TempDir
    Path folder;

    /** More different ones than are remembered, and some again and again. */
    private static DoubleStream values(int source) {
        return DoubleStream.concat(
                DoubleStream.of(0.0, -0.0, Double.NaN, Double.NEGATIVE_INFINITY, 1e-7),
                new SplittableRandom(source).doubles(1_000));
    }

    private Path written(int sources) throws IOException {
        Path file = folder.resolve("table.csv.gz");
        CsvInBlocks.write(file, COLUMNS, IntStream.range(0, sources).boxed().toList(), (source, rows) -> values(source)
                .forEach(value -> rows.text("=ü," + source).number(value)));
        return file;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 8, 9, 50})
    void allRowsAreThereInOrder(int sources) throws IOException {
        String expected = "source,value\r\n"
                + IntStream.range(0, sources)
                        .boxed()
                        .flatMap(source -> values(source)
                                .mapToObj(value -> "\"'=ü," + source + "\"," + CsvWriter.number(value) + "\r\n"))
                        .collect(Collectors.joining());

        Path file = written(sources);

        try (InputStream text = new GZIPInputStream(Files.newInputStream(file))) {
            assertEquals(expected, new String(text.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @Test
    void theFailureOfASourceIsThatOfTheWhole() {
        RuntimeException failure = new IllegalArgumentException("no points");

        assertSame(
                failure,
                assertThrows(
                        IllegalArgumentException.class,
                        () -> CsvInBlocks.write(folder.resolve("a.csv.gz"), COLUMNS, List.of(1), (source, rows) -> {
                            throw failure;
                        })));
    }
}
