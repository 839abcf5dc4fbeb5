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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The tables of a sweep's points, each joined into one. They are read from the points' folders, since earlier commands may have run some. */
public final class PointTables {
    private PointTables() {}

    /** @param folders of the points that were run, by number */
    public static RunFiles of(Sweep sweep, SortedMap<Integer, Path> folders) {
        return new RunFiles("the tables of the points", folder -> write(sweep, folders, folder));
    }

    private static void write(Sweep sweep, SortedMap<Integer, Path> folders, Path to) throws IOException {
        List<Map<String, String>> settings = SettingColumns.ofPoints(sweep.points());
        Map<String, List<JoinedCsv.Part>> tables = new TreeMap<>();
        for (Map.Entry<Integer, Path> point : folders.entrySet()) {
            Map<String, String> columns = new LinkedHashMap<>();
            columns.put("point", point.getKey().toString());
            columns.putAll(settings.get(point.getKey()));
            try (DirectoryStream<Path> files = Files.newDirectoryStream(point.getValue(), "*.csv.gz")) {
                files.forEach(
                        file -> tables.computeIfAbsent(String.valueOf(file.getFileName()), any -> new ArrayList<>())
                                .add(new JoinedCsv.Part(file, Map.of(), columns)));
            }
        }
        try {
            for (Map.Entry<String, List<JoinedCsv.Part>> table : tables.entrySet()) {
                JoinedCsv.write(to.resolve(table.getKey()), table.getValue());
            }
        } catch (JoinedCsv.DamagedException damaged) {
            throw new InvalidInputException(
                    damaged.getMessage() + "; delete its folder, and the sweep runs that point again", damaged);
        }
    }
}
