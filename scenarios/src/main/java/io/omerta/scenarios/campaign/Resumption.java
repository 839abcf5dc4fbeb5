package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.reports.WholeFile;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How far the searches by rules of an interrupted campaign have come. Such a search learns from every step of its runs, which is too
 * much to store, so it goes on with other draws. One that has come to its end starts again, and so repeats exactly.
 */
public final class Resumption {
    static final String FILE = "resume.json";
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
            .build();

    /**
     * The runs in one world that need not be made again.
     *
     * @param aborted further runs, which had no result
     * @param withoutVerdict of all these runs
     * @param covered transitions and kinds of faults
     * @param warnings what was said about them
     */
    public record Done(
            long runs, long aborted, long withoutVerdict, long cpuNanos, int covered, List<String> warnings) {
        public static final Done NOTHING = new Done(0, 0, 0, 0, 0, List.of());
    }

    private final Path file;
    private final SortedMap<String, Done> worlds = new TreeMap<>();

    /** Takes the file out of the folder, so that it counts once. */
    Resumption(Path folder) throws IOException {
        file = folder.resolve(FILE);
        if (Files.exists(file)) {
            try {
                worlds.putAll(JSON.readValue(file.toFile(), new TypeReference<Map<String, Done>>() {}));
            } catch (JsonProcessingException e) {
                throw new InvalidInputException(file + " is damaged; remove it to start the search again", e);
            }
            Files.delete(file);
        }
    }

    boolean isEmpty() {
        return worlds.isEmpty();
    }

    Done of(String world) {
        return worlds.getOrDefault(world, Done.NOTHING);
    }

    void put(String world, Done done) {
        worlds.put(world, done);
    }

    /** @param isOpen false if the searches have come to their end; the file then only marks the folder as that of a campaign */
    void write(boolean isOpen) throws IOException {
        WholeFile.write(file, JSON.writeValueAsString(isOpen ? worlds : Collections.emptyMap()));
    }
}
