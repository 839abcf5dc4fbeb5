package io.omerta.sim.network.measured;

import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.schema.Reading;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** How one data file was read, and what of it was left out. */
public final class FileNotes {
    private static final int MOST_NAMED = 6;
    private static final int LONGEST_QUOTE = 60;

    private final List<String> facts = new ArrayList<>();
    private final List<Warning> warnings = new ArrayList<>();

    /** Adds a clause to the file's line in "What was run". */
    public void say(String clause) {
        facts.add(clause);
    }

    /** Warns of something in the file that was dropped, guessed or not used. */
    public void warn(String sentence) {
        warn(new Warning(WarningId.DATA_FILE, sentence));
    }

    public void warn(Warning warning) {
        warnings.add(warning);
    }

    /** Adds what another step of the reading has noted. */
    public void add(FileNotes other) {
        facts.addAll(other.facts);
        warnings.addAll(other.warnings);
    }

    /**
     * Lists columns or attributes that are not used, and warns of those that look as if they should change the network.
     *
     * @param what in the plural, such as "columns"
     */
    public void unused(String what, Collection<String> names, Predicate<String> matters, String remedy) {
        if (!names.isEmpty()) {
            say(what + " not used: " + list(names, 5 * MOST_NAMED));
        }
        List<String> missed = names.stream().filter(matters).toList();
        if (!missed.isEmpty()) {
            warn(list(missed) + (missed.size() == 1 ? " has" : " have") + " no effect; " + remedy);
        }
    }

    /** Passes everything on to the run. Only the file's name is shown: run folders and clusters keep copies elsewhere. */
    public void report(String label, String path, Reading reading) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        reading.notes().describe(label, name + ": " + String.join("; ", facts));
        warnings.forEach(warning -> reading.notes().warn(warning.prefixed(name + ": ")));
    }

    /** Text from a file, in quotes, on one line and shortened. */
    public static String quote(String text) {
        String shown = text.length() > LONGEST_QUOTE ? text.substring(0, LONGEST_QUOTE) + "..." : text;
        return '"' + shown.replaceAll("\\p{Cc}", " ") + '"';
    }

    /** The first few names, quoted. */
    public static String list(Collection<String> names) {
        return list(names, MOST_NAMED);
    }

    static String list(Collection<String> names, int most) {
        return names.stream().limit(most).map(FileNotes::quote).collect(Collectors.joining(", "))
                + (names.size() > most ? " and " + (names.size() - most) + " more" : "");
    }

    /** Such as "1 row" and "1,200 rows". */
    public static String count(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }
}
