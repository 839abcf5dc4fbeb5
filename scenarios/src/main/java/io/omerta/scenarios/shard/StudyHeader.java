package io.omerta.scenarios.shard;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.scenarios.run.RunCommandLine;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the parts of one study have in common: the first line of each.
 *
 * @param format version of the layout of the file
 * @param part which part it is, such as "3/40"
 * @param study name for people
 * @param identity of everything that decides the outcome, the program included
 * @param program what tells it from others
 * @param command the command line without what is said of parts, threads and folders
 * @param asked the file or folder that it names
 * @param directory where it was given
 * @param inputs file to SHA-256, of every file that was read
 * @param replications how many all parts have together
 */
public record StudyHeader(
        int format,
        String part,
        String study,
        String identity,
        String program,
        List<String> command,
        String asked,
        String directory,
        Map<String, String> inputs,
        int replications) {
    static final int FORMAT = 2;

    /** Earlier commits also wrote "format 1", but with other layouts of the records. */
    private static final String RELEASE_OF_FORMAT_1 = "f1a86541";

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .build();

    public StudyHeader {
        command = List.copyOf(command);
        inputs = new TreeMap<>(inputs);
    }

    /** Of this version of the layout. */
    public StudyHeader(
            Shard part,
            String study,
            String identity,
            String program,
            List<String> command,
            String asked,
            String directory,
            Map<String, String> inputs,
            int replications) {
        this(FORMAT, part.toString(), study, identity, program, command, asked, directory, inputs, replications);
    }

    /** The header of another part of the same study. */
    public StudyHeader of(Shard other) {
        return new StudyHeader(other, study, identity, program, command, asked, directory, inputs, replications);
    }

    /** What its parts consist of, in the plural. */
    public String tasks() {
        return command.contains("--mutate") ? "mutants" : "replications";
    }

    /** The command, to be copied into a shell. */
    String commandLine() {
        return command.stream().map(RunCommandLine::quoted).collect(Collectors.joining(" ", "omerta ", ""));
    }

    String toLine() {
        try {
            return JSON.writeValueAsString(this);
        } catch (JsonProcessingException impossible) {
            throw new AssertionError("texts and numbers have a JSON form", impossible);
        }
    }

    /** Null if the line is none. */
    static @Nullable StudyHeader ofLine(String line) {
        try {
            StudyHeader header = JSON.readValue(line, StudyHeader.class);
            return header != null && header.format() >= 1 && header.format() <= FORMAT ? header : null;
        } catch (JsonProcessingException other) {
            return null;
        }
    }

    /** Whether other programs know the layout of its records, and can name the commit that wrote them. */
    boolean opensInOtherPrograms() {
        return program.matches("[0-9a-f]{40}") && (format > 1 || program.startsWith(RELEASE_OF_FORMAT_1));
    }

    /** Whether parts of both can be put together. */
    public boolean isSameStudy(StudyHeader other) {
        return identity.equals(other.identity) && replications == other.replications;
    }

    /** In what the other differs, for people. */
    public String difference(StudyHeader other) {
        if (!program.equals(other.program)) {
            return "was run by another build (" + other.program + ", not " + program + ")";
        }
        for (Map.Entry<String, String> input : inputs.entrySet()) {
            String theirs = other.inputs.get(input.getKey());
            if (theirs != null && !theirs.equals(input.getValue())) {
                return "was run with a different version of " + input.getKey();
            }
        }
        if (!Objects.equals(inputs.keySet(), other.inputs.keySet())) {
            return "was run with other files (" + String.join(", ", other.inputs.keySet()) + ")";
        }
        return "was run with other settings (" + String.join(" ", other.command) + ")";
    }
}
