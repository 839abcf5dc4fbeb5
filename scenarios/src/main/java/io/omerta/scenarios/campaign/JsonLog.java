package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.folder.WriterLock;
import io.omerta.sim.agents.llm.Json;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A file of JSON lines that one process first reads and then extends. A last line that a crash has cut off is dropped. */
final class JsonLog implements Closeable {
    private final Path path;
    private final FileChannel file;
    private final BufferedReader lines;
    private long number;
    private @Nullable String ahead;

    JsonLog(Path path) throws IOException {
        this.path = path;
        Files.createDirectories(path.toAbsolutePath().resolveSibling(""));
        file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        if (!WriterLock.acquire(file)) {
            file.close();
            throw new InvalidInputException(
                    "another campaign is writing to " + path + "; wait for it, or choose another --seed or --out");
        }
        long end = file.size();
        ByteBuffer last = ByteBuffer.allocate(1);
        while (end > 0 && file.read(last.clear(), end - 1) == 1 && last.get(0) != '\n') {
            end--;
        }
        file.truncate(end);
        lines = new BufferedReader(new InputStreamReader(Channels.newInputStream(file), StandardCharsets.UTF_8));
    }

    /** The next stored record; the parser throws IllegalArgumentException for a wrong one. */
    <T> Optional<T> next(Function<JsonNode, T> parser) throws IOException {
        Optional<T> record = peek(parser);
        ahead = null;
        return record;
    }

    /** The same without taking it. */
    <T> Optional<T> peek(Function<JsonNode, T> parser) throws IOException {
        if (ahead == null) {
            ahead = lines.readLine();
            number++;
        }
        try {
            return ahead == null ? Optional.empty() : Optional.of(parser.apply(Json.read(ahead)));
        } catch (JsonProcessingException | IllegalArgumentException e) {
            throw new InvalidInputException(
                    path + ":" + number
                            + ": this line is damaged; remove it and the lines after it to resume from there",
                    e);
        }
    }

    boolean hasNext() throws IOException {
        return ahead != null || lines.ready();
    }

    /** Drops all records; only before any has been read. */
    void clear() throws IOException {
        file.truncate(0);
    }

    /** Only after all stored records have been read. */
    void append(JsonNode record) throws IOException {
        Channels.newOutputStream(file).write((record + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
