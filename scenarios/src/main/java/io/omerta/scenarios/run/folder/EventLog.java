package io.omerta.scenarios.run.folder;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.study.Reporting;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The events of one replication, each as a line of JSON, in a compressed file.
 *
 * <p>{@code source} and {@code target} are numbers of the kernel, whose sources count from 1 because 0 is the run itself; where
 * there are nodes, {@code source_node} and {@code target_node} are their ids, as the scenario has them.
 */
public final class EventLog {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int BUFFER_BYTES = 1 << 16;
    private static final String REPLICATION = "\"replication\":";

    private EventLog() {}

    /** There is no room for events or rentals, which is no fault of the run. */
    public static final class UnwritableException extends InvalidInputException {
        private static final long serialVersionUID = 1L;

        private UnwritableException(Path file, IOException e) {
            this("events", file, e);
        }

        /** @param log the name of its option */
        UnwritableException(String log, Path file, IOException e) {
            super(
                    "cannot write " + log + " to " + file + ": "
                            + (e instanceof FileSystemException failure && failure.getReason() != null
                                    ? failure.getReason()
                                    : e.getMessage())
                            + "; free disk space, choose another folder with --out DIR, or omit --" + log,
                    e);
        }
    }

    /**
     * Writes what a kernel is going to execute.
     *
     * @param scenario with all of its variants
     * @param model names the payloads
     * @return what is to be closed when the replication has ended
     */
    public static AutoCloseable write(
            Path file, Scenario scenario, String variant, int replication, EventKernel kernel, Reporting model) {
        NodeIds nodes = NodeIds.of(scenario.variant(variant));
        OutputStream stream;
        try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            stream = new BufferedOutputStream(new GZIPOutputStream(Files.newOutputStream(file), BUFFER_BYTES));
        } catch (IOException e) {
            throw new UnwritableException(file, e);
        }
        String head = head(variant) + REPLICATION + replication + ",\"event\":";
        StringBuilder line = new StringBuilder();
        kernel.trace().observe((index, time, source, counter, type, target, a, b, c) -> {
            line.setLength(0);
            line.append(head)
                    .append(index)
                    .append(",\"time_ns\":")
                    .append(time)
                    .append(",\"type\":\"")
                    .append(kernel.eventTypeName(type))
                    .append("\",\"source\":")
                    .append(source)
                    .append(",\"counter\":")
                    .append(counter)
                    .append(",\"target\":")
                    .append(target);
            addNodes(line, nodes, source, kernel.eventTypeName(type).equals(EventKernel.CONTROL_TYPE) ? -1 : target);
            line.append(",\"payload\":");
            Map<String, Object> named = model.payload(kernel.eventTypeName(type), target, a, b, c);
            if (named == null) {
                line.append('[')
                        .append(a)
                        .append(',')
                        .append(b)
                        .append(',')
                        .append(c)
                        .append(']');
            } else {
                line.append(JSON.valueToTree(named).toString());
            }
            line.append("}\n");
            try {
                stream.write(line.toString().getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UnwritableException(file, e);
            }
        });
        return () -> {
            try {
                stream.close();
            } catch (IOException e) {
                throw new UnwritableException(file, e);
            }
        };
    }

    private static void addNodes(StringBuilder line, @Nullable NodeIds nodes, int source, int target) {
        if (nodes != null) {
            line.append(",\"source_node\":")
                    .append(nodes.json(source - 1))
                    .append(",\"target_node\":")
                    .append(nodes.json(target));
        }
    }

    /** How each line begins. */
    private static String head(String variant) {
        return variant.isEmpty() ? "{" : "{\"variant\":\"" + variant + "\",";
    }

    /** Adds a file to a stream as that of a variant: equal variants are run once, under the name of the first. */
    static void copy(Path file, String variant, OutputStream to) throws IOException {
        String head = head(variant);
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.UTF_8))) {
            String first = lines.readLine();
            if (first == null || first.startsWith(head + REPLICATION)) {
                lines.transferTo(Writer.nullWriter()); // fails if the file is cut off or damaged
                Files.copy(file, to);
                return;
            }
            GZIPOutputStream renamed = new GZIPOutputStream(to, BUFFER_BYTES); // not closed: others are added after it
            for (String line = first; line != null; line = lines.readLine()) {
                String own = head + line.substring(line.indexOf(REPLICATION)) + "\n";
                renamed.write(own.getBytes(StandardCharsets.UTF_8));
            }
            renamed.finish();
        }
    }
}
