package io.omerta.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The unedited scenarios of a release, with the results that it gave them. {@code RELEASE.zip} holds the files and {@code verdicts.tsv}.
 * Since 0.4 that table also has trace hashes and the metrics of economies, and {@code runs.tsv} has the overrides of each run, which
 * shorten long studies. {@code RELEASE-changes.tsv} lists what differs today.
 */
final class Corpus {
    static final String RELEASE_0_3 = "656e286f";
    static final String RELEASE_0_4 = "d89fd0c5a";

    private final Path folder;
    private final List<String> scenarios = new ArrayList<>();
    private final Map<String, List<String>> overrides = new TreeMap<>();
    private final Map<String, Map<String, Results.Row>> stored;
    private final Map<String, Map<String, Results.Row>> changes;

    Corpus(String release, Path parent) throws IOException {
        folder = parent.resolve(release);
        try (ZipInputStream zip = new ZipInputStream(resource(release + ".zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.createDirectories(file(entry.getName()).getParent());
                Files.copy(zip, file(entry.getName()));
                if (entry.getName().endsWith(".yaml")) {
                    scenarios.add(entry.getName());
                }
            }
        }
        if (Files.exists(file("runs.tsv"))) {
            for (String line : Files.readAllLines(file("runs.tsv"))) {
                String[] fields = line.split("\t", -1);
                overrides.put(fields[0], List.of(fields[1].split(";", -1)));
            }
        }
        stored = table(Files.readAllLines(file("verdicts.tsv")));
        changes = table(lines(release + "-changes.tsv"));
    }

    /** The scenarios of 0.4 that run with every change. */
    static List<String> pinned() throws IOException {
        return lines(RELEASE_0_4 + "-pinned.txt");
    }

    /** All YAML files; not each has stored results. */
    List<String> scenarios() {
        return scenarios;
    }

    boolean hasResults(String name) {
        return stored.containsKey(name);
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    List<String> overrides(String name) {
        return overrides.getOrDefault(name, List.of("replications=1"));
    }

    /** One line for each stored result that is neither the same today nor changed as listed. New results are no difference. */
    List<String> differences(String name, Results today) {
        Map<String, Results.Row> changed = changes.getOrDefault(name, Map.of());
        List<String> differences = new ArrayList<>();
        Objects.requireNonNull(stored.get(name), name).forEach((id, before) -> {
            Results.Row expected = changed.getOrDefault(id, before);
            // The statement of an attack's precondition depends on its outcome.
            if (!today.hasValue(id, expected.value())
                    || (!changed.containsKey(id) && !today.row(id).text().equals(before.text()))) {
                differences.add("%s: %s, not %s".formatted(id, today.row(id), expected));
            }
        });
        return differences;
    }

    /** By scenario and id. */
    private static Map<String, Map<String, Results.Row>> table(List<String> lines) {
        Map<String, Map<String, Results.Row>> rows = new TreeMap<>();
        for (String line : lines) {
            String[] fields = line.split("\t", -1);
            assertEquals(4, fields.length, line);
            rows.computeIfAbsent(fields[0], any -> new TreeMap<>())
                    .put(fields[1], new Results.Row(fields[2], fields[3]));
        }
        return rows;
    }

    private static List<String> lines(String name) throws IOException {
        try (InputStream in = resource(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        }
    }

    private static InputStream resource(String name) {
        return Objects.requireNonNull(Corpus.class.getResourceAsStream(name), name);
    }
}
