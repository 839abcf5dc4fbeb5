package io.omerta.sim.schema;

import io.omerta.sim.schema.NamedFiles.Wanted;
import io.omerta.sim.schema.text.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A file with a record on each line, such as a cassette of recorded answers. */
public final class RecordFile {
    private static final int LONGEST_FILE = 256 << 20;

    private RecordFile() {}

    /**
     * Reads the records; the first problem of the file is reported at the place that names it.
     *
     * @param kind what the file is, such as "cassette"
     * @param remedy what to do if it is missing or damaged
     * @param mayBeMissing whether runs add to it, so that it need not exist yet
     * @param parser reads a line, or throws an IllegalArgumentException that says what is wrong with it
     */
    public static <T> List<T> read(
            String path,
            String kind,
            String remedy,
            boolean mayBeMissing,
            Function<String, T> parser,
            Span span,
            Reading reading) {
        if (mayBeMissing && !reading.files().exists(path)) {
            return List.of();
        }
        Wanted wanted = new Wanted(kind, kind, LONGEST_FILE, remedy);
        String text = mayBeMissing
                ? reading.files().readGrowing(path, wanted, span, reading)
                : reading.files().read(path, wanted, span, reading);
        if (text == null) {
            return List.of();
        }
        List<T> records = new ArrayList<>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            if (line.isBlank()) {
                continue;
            }
            try {
                records.add(parser.apply(line));
            } catch (IllegalArgumentException corrupt) {
                reading.problem(
                        span,
                        kind + " " + path + ":" + number + ": " + corrupt.getMessage(),
                        "remove the line, or " + remedy);
                return records;
            }
        }
        return records;
    }
}
