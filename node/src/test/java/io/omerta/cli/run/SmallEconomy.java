package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.cli.Omerta;
import io.omerta.cli.SmallScenario;
import io.omerta.cli.Transcript;
import io.omerta.reports.RunReport;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** Runs commands on an economy of six members, and reads what they write. */
record SmallEconomy(Path folder) {
    static final String TEXT =
            """
            schema_version: 3
            name: six
            description: Six members trade.
            replications: 2
            economy:
              type: nodes
              days: 20
              supply: {type: grant, grant: 40 cr}
              groups:
                - {name: members, count: 6, buys: {per_day: 0.5, hours: 4}, sells: {price: 2 cr}, decides: {type: node}}
            """;

    /** What the command prints; it must end with 0. */
    String run(String command, String scenario, String... options) {
        List<String> words = new ArrayList<>(List.of(
                command,
                SmallScenario.write(folder, "six.yaml", scenario).toString(),
                "--threads=1",
                "--out=" + out()));
        words.addAll(List.of(options));
        return omerta(0, words.toArray(String[]::new));
    }

    String omerta(int status, String... words) {
        Transcript transcript = Transcript.ofFiles();
        assertEquals(status, Omerta.run(transcript.terminal(), words), () -> transcript.out() + transcript.err());
        return status == 0 ? transcript.out() : transcript.err();
    }

    Path out() {
        return folder.resolve("out");
    }

    Path latest() {
        return out().resolve("latest");
    }

    RunResult result() throws IOException {
        return RunReport.read(latest());
    }

    String page() throws IOException {
        return Files.readString(latest().resolve("index.html"));
    }

    List<String> lines(String file) throws IOException {
        try (InputStream text = new GZIPInputStream(Files.newInputStream(latest().resolve(file)))) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    /** Of a table without quoted fields. */
    List<Map<String, String>> table(String name) throws IOException {
        List<String> lines = lines(name + ".csv.gz");
        String[] columns = lines.get(0).split(",", -1);
        List<Map<String, String>> rows = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] fields = line.split(",", -1);
            assertEquals(columns.length, fields.length, line);
            Map<String, String> row = new LinkedHashMap<>();
            for (int i = 0; i < fields.length; i++) {
                row.put(columns[i], fields[i]);
            }
            rows.add(row);
        }
        return rows;
    }
}
