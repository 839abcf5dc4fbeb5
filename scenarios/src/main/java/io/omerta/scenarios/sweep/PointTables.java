package io.omerta.scenarios.sweep;

import io.omerta.reports.data.JoinedCsv;
import io.omerta.scenarios.data.RunFiles;
import io.omerta.scenarios.data.SettingColumns;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Sweep;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The tables of a sweep's points, each joined into one. They are read from the points' folders, since earlier commands may have run some. */
public final class PointTables {
    private PointTables() {}

    /** @param folders of the points that were run, by number */
    public static RunFiles of(Sweep sweep, SortedMap<Integer, Path> folders) {
        return new RunFiles("the tables of the points", folder -> write(sweep, folders, folder));
    }

    /** Columns of a point, named apart from those that a table has already: the axis "seed" becomes "sweep.seed". */
    static Map<String, String> apart(Map<String, String> columns, Collection<String> taken) {
        Map<String, String> renamed = new LinkedHashMap<>();
        columns.forEach((name, value) -> {
            String free = name;
            while (taken.contains(free)) {
                free = "sweep." + free;
            }
            renamed.put(free, value);
        });
        return renamed;
    }

    private static void write(Sweep sweep, SortedMap<Integer, Path> folders, Path to) throws IOException {
        List<Map<String, String>> settings = SettingColumns.ofPoints(sweep.points());
        Map<String, SortedMap<Integer, Path>> tables = new TreeMap<>();
        for (Map.Entry<Integer, Path> point : folders.entrySet()) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(point.getValue(), "*.csv.gz")) {
                files.forEach(file -> tables.computeIfAbsent(String.valueOf(file.getFileName()), any -> new TreeMap<>())
                        .put(point.getKey(), file));
            }
        }
        try {
            for (Map.Entry<String, SortedMap<Integer, Path>> table : tables.entrySet()) {
                join(table.getValue(), settings, to.resolve(table.getKey()));
            }
        } catch (JoinedCsv.DamagedException damaged) {
            throw new InvalidInputException(
                    damaged.getMessage() + "; delete its folder, and the sweep runs that point again", damaged);
        }
    }

    private static void join(SortedMap<Integer, Path> files, List<Map<String, String>> settings, Path to)
            throws IOException {
        Set<String> taken = new HashSet<>();
        for (Path file : files.values()) {
            taken.addAll(JoinedCsv.columns(file));
        }
        List<JoinedCsv.Part> parts = new ArrayList<>();
        files.forEach((point, file) -> {
            Map<String, String> columns = new LinkedHashMap<>();
            columns.put(PointFolders.NUMBER, point.toString());
            columns.putAll(settings.get(point));
            parts.add(new JoinedCsv.Part(file, Map.of(), apart(columns, taken)));
        });
        JoinedCsv.write(to, parts);
    }
}
