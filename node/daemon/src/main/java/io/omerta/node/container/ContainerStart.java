package io.omerta.node.container;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.shell.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where a container image came from and what it runs.
 *
 * @param source the registry reference with the digest that was pulled; empty for an archive
 */
public record ContainerStart(String source, List<String> entrypoint, List<String> cmd) {
    /** For an image that is not a container's. */
    public static final ContainerStart NONE = new ContainerStart("", List.of(), List.of());

    public ContainerStart {
        entrypoint = entrypoint.equals(List.of("")) ? List.of() : List.copyOf(entrypoint);
        cmd = List.copyOf(cmd);
    }

    /** Reads the record's JSON form; missing fields are empty. */
    public static ContainerStart of(JsonNode json) {
        return new ContainerStart(
                json.path("source").asText(),
                ContainerImage.words(json.path("entrypoint")),
                ContainerImage.words(json.path("cmd")));
    }

    /**
     * The shell line to run, if there is one. A command replaces Cmd; for an image from an archive it also replaces Entrypoint.
     *
     * @param command the user's shell line, or null
     * @param program replaces Entrypoint and Cmd unless null; empty for no program
     */
    public Optional<String> line(@Nullable String command, @Nullable String program) {
        List<String> words = new ArrayList<>();
        if (program == null) {
            if (command == null || !source.isEmpty()) {
                words.addAll(entrypoint);
            }
            if (command == null) {
                words.addAll(cmd);
            }
        } else if (!program.isEmpty()) {
            words.add(program);
        }
        words.replaceAll(ShellWord::quoted);
        if (command != null) {
            words.add(command);
        }
        return words.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", words));
    }
}
