package io.omerta.sim.record;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Something that may make the results of a run misleading. It changes no outcome and no exit code.
 *
 * @param id for programs; stable between releases
 * @param message for people, in lower case and without a full stop; its wording may change
 */
public record Warning(WarningId id, String message) {
    public Warning {
        Objects.requireNonNull(id);
        Objects.requireNonNull(message);
    }

    /** Says that a setting is not used. */
    public static Warning unused(String key, String reason) {
        return new Warning(WarningId.UNUSED_SETTING, key + " has no effect: " + reason);
    }

    /** The same after words that say where it holds. */
    public Warning prefixed(String place) {
        return new Warning(id, place + message);
    }

    /** As the console and {@link RunResult#notes()} show it. */
    public String note() {
        return RunResult.WARNING + message;
    }

    /** One for each note that warns, in their order, and then the rest of those that are known. */
    static List<Warning> ofNotes(List<String> notes, List<Warning> known) {
        Map<String, Warning> byNote = new LinkedHashMap<>();
        known.forEach(warning -> byNote.putIfAbsent(warning.note(), warning));
        List<Warning> all = new ArrayList<>();
        for (String note : notes) {
            if (note.startsWith(RunResult.WARNING)) {
                String message = note.substring(RunResult.WARNING.length());
                all.add(byNote.getOrDefault(note, new Warning(WarningId.UNCLASSIFIED, message)));
            }
        }
        notes.forEach(byNote::remove);
        all.addAll(byNote.values());
        return List.copyOf(all);
    }
}
