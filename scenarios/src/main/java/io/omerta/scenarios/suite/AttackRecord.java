package io.omerta.scenarios.suite;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.reports.data.JsonFormat;
import io.omerta.reports.data.VersionedJson;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * {@code attacks.json}: what a run of a suite of attacks came to, small enough to be kept beside the sources as the baseline
 * of later runs.
 *
 * @param schemaVersion version of the layout
 * @param commit of the program that made it
 * @param attacks in the order of running
 */
public record AttackRecord(int schemaVersion, String commit, List<AttackResult> attacks) {
    /** Name of the file in the directory of a suite. */
    public static final String NAME = "attacks.json";

    private static final VersionedJson<AttackRecord> FORMAT = new VersionedJson<>(
            AttackRecord.class,
            "the record of a suite of attacks",
            "every attack suite writes one to its results folder",
            "create a new baseline with: omerta suite FOLDER");

    public AttackRecord {
        attacks = List.copyOf(attacks);
    }

    public AttackRecord(String commit, List<AttackResult> attacks) {
        this(JsonFormat.SCHEMA_VERSION, commit, attacks);
    }

    public String text() {
        return JsonFormat.text(this);
    }

    /**
     * Reads what {@link #text} gave.
     *
     * @param place the file, or a directory that holds it
     * @throws InvalidInputException if there is none, or it is of another version
     */
    public static AttackRecord read(Path place) {
        try {
            return FORMAT.read(Files.isDirectory(place) ? place.resolve(NAME) : place, AttackRecord::complete);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw InvalidInputException.ofFile("cannot read " + place, e);
        }
    }

    /** Earlier records do not say how often a measure was observed, or what it leaves out. */
    private static void complete(JsonNode record) {
        record.path("attacks").forEach(attack -> attack.path("measures").forEach(measure -> {
            if (measure instanceof ObjectNode fields && !fields.has("observed") && !fields.has("replications")) {
                fields.put("observed", 0).put("replications", 0);
            }
            if (measure instanceof ObjectNode fields && !fields.has("unfinished")) {
                fields.put("unfinished", "NaN");
            }
        }));
    }
}
