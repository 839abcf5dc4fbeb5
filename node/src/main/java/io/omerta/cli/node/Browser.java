package io.omerta.cli.node;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Opens an address. Any user can read a process's arguments, so it must hold no secret.
 *
 * @param command has {@code %s} for the address, unless the input has
 * @param input for its standard input
 */
record Browser(List<String> command, String input) {
    /** An opener fails at once. One that becomes the browser runs on. */
    private static final long FAILURE_SECONDS = 2;

    /** Empty without a desktop. */
    static Optional<Browser> of(String system, Map<String, String> environment) {
        String chosen = environment.getOrDefault("BROWSER", "").split(":", 2)[0].strip();
        if (system.startsWith("Mac") && !environment.containsKey("SSH_CONNECTION")) {
            // There the node cannot tell whose connection shows a token, so not even that is an argument.
            return Optional.of(new Browser(List.of("osascript"), "open location \"%s\"\n"));
        }
        boolean hasDesktop =
                !(environment.getOrDefault("DISPLAY", "") + environment.getOrDefault("WAYLAND_DISPLAY", "")).isEmpty();
        String line = (chosen.isEmpty() ? "xdg-open" : chosen) + (chosen.contains("%s") ? "" : " %s");
        return hasDesktop && !system.startsWith("Mac")
                ? Optional.of(new Browser(List.of(line.split("\\s+")), ""))
                : Optional.empty();
    }

    /** @throws IOException if no browser has taken it */
    void open(String address) throws IOException, InterruptedException {
        List<String> words =
                command.stream().map(word -> word.replace("%s", address)).toList();
        Process opener = new ProcessBuilder(DetachedStart.inOwnSession(words))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (OutputStream in = opener.getOutputStream()) {
            in.write(input.replace("%s", address).getBytes(StandardCharsets.UTF_8));
        }
        if (opener.waitFor(FAILURE_SECONDS, TimeUnit.SECONDS) && opener.exitValue() != 0) {
            throw new IOException(command.get(0) + " ended with status " + opener.exitValue());
        }
    }
}
