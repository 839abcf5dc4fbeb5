package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.process.ThisProgram;
import java.io.RandomAccessFile;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data files that are too large for a small heap are refused with the limit, before they fill it. */
class LargeDataFilesIT {
    private static final String TOPOLOGY = "network: {preset: {topology: data, edge_delay: 1 ms}, nodes: 10}";
    private static final String DELAYS = "network: {preset: {delays: data, measured: one-way}, nodes: 10}";

    @TempDir
    private Path folder;

    @Test
    void aTopologyBeyondTheLimitIsRefusedAndOneJustWithinItLoads() throws Exception {
        write("from,to,delay_ms", 600_000, LargeDataFilesIT::link);
        Matcher limit = Pattern.compile("more than the limit of ([0-9,]+) links in a heap of 6. MiB")
                .matcher(validate(3, TOPOLOGY));
        assertTrue(limit.find());

        write("from,to,delay_ms", Integer.parseInt(limit.group(1).replace(",", "")), LargeDataFilesIT::link);
        assertTrue(validate(0, TOPOLOGY).contains(limit.group(1) + " edges"));
    }

    @Test
    void linksAreAlsoLimitedInFormatsThatAreNoTableAndInOverlays() throws Exception {
        write("graph [", 200_000, i -> "edge [ source " + i % 1000 + " target " + i / 1000 + " ]");
        assertRefused(
                "links in a heap of", "network: {preset: omerta, nodes: 1000, overlay: {type: file, path: data}}");
    }

    @Test
    void anOverlayMayHaveMoreLinksThanATopology() throws Exception {
        write("from,to", 230_000, i -> i % 1000 + "," + (1000 + i / 1000));
        String overlay = "network: {preset: omerta, nodes: 1230, overlay: {type: file, path: data}}";
        assertTrue(validate(0, overlay).contains("230,000 edges"));
    }

    @Test
    void theRowsOfAChurnTraceAreLimited() throws Exception {
        write("host,start,end", 500_000, i -> "h" + i % 10 + "," + 2 * i + "," + (2 * i + 1));
        assertRefused(
                "rows in a heap of",
                "network: {preset: omerta, nodes: 10}\nfaults: [{type: recorded-churn, at: 0 s, nodes: all, file: data}]");
    }

    @Test
    void theHostsOfAMatrixOfDelaysAreLimited() throws Exception {
        write("", 1_600, i -> "7,".repeat(1_599) + "7");
        assertRefused("hosts in a heap of", DELAYS);
    }

    @Test
    void aFileOfTooManyBytesIsRefusedUnread() throws Exception {
        try (RandomAccessFile sparse =
                new RandomAccessFile(folder.resolve("data").toFile(), "rw")) {
            sparse.setLength(3L << 30);
            assertRefused("may have at most 1073741824", DELAYS);
            sparse.setLength(100 << 20);
            assertRefused(" in a heap of", DELAYS);
        }
    }

    /** All different, among 2,000 vertices. */
    private static String link(int i) {
        return i % 1000 + "," + (1000 + i / 1000) + "," + (1 + i % 40);
    }

    private void write(String header, int rows, IntFunction<String> row) throws Exception {
        try (Writer file = Files.newBufferedWriter(folder.resolve("data"))) {
            file.write(header + "\n");
            for (int i = 0; i < rows; i++) {
                file.write(row.apply(i) + "\n");
            }
        }
    }

    private void assertRefused(String limit, String keys) throws Exception {
        String said = validate(3, keys);
        assertTrue(said.contains(limit), said);
    }

    private String validate(int expectedCode, String keys) throws Exception {
        Files.writeString(
                folder.resolve("s.yaml"), "schema_version: 2\nname: large\nworkload: {type: gossip}\n" + keys + "\n");
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.addAll(words.indexOf("-cp"), List.of("-Xmx64m", "-XX:TieredStopAtLevel=1"));
        words.addAll(List.of("validate", "s.yaml"));
        Process process = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(expectedCode, process.waitFor(), said);
        return said;
    }
}
