package io.omerta.reports.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CsvWriterTest {
    private static String written(String field) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        new CsvWriter(text, List.of(field)).close();
        return text.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"=2+2", "+A1", "-2+3", "@SUM(A1)", "\t=1", "-1 ms|a!b"})
    void whatASpreadsheetWouldComputeStaysText(String field) throws IOException {
        assertEquals("'" + field + "\r\n", written(field));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-5.0", "-1.0E-7", "-Infinity", "-3120995926120431658", "-250 ms", "+5%", "-", "a=b", ""})
    void quantitiesAndOtherTextsAreAsTheyWere(String field) throws IOException {
        assertEquals(field + "\r\n", written(field));
    }

    @Test
    void aRowIsWrittenTheSameWhateverStandsAboveIt() throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (CsvWriter csv = new CsvWriter(text, List.of("a", "b"))) {
            csv.row(List.of("=1", "x,y"));
            csv.row(List.of("=1", "a"));
            csv.row(List.of("x,y", "a"));
        }
        assertEquals("a,b\r\n'=1,\"x,y\"\r\n'=1,a\r\n\"x,y\",a\r\n", text.toString(StandardCharsets.UTF_8));
    }

    @Test
    void theApostropheIsWithinTheQuotes() throws IOException {
        assertEquals("\"'=F(\"\"a\"\",1)\"\r\n", written("=F(\"a\",1)"));
    }
}
