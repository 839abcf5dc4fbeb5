package io.omerta.cli.node;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Opens an address. Any user can read a process's arguments, so it must hold no secret.
 *
 * @param command to which the address is added, unless it has {@code %s}
 */
record Browser(List<String> command) {
    /** An opener fails at once. One that becomes the browser runs on. */
    private static final long FAILURE_SECONDS = 2;

    /** Empty without a desktop. */
    static Optional<Browser> of(Map<String, String> environment) {
        String chosen = environment.getOrDefault("BROWSER", "").split(":", 2)[0].strip();
        if (System.getProperty("os.name").startsWith("Mac") && !environment.containsKey("SSH_CONNECTION")) {
            return Optional.of(new Browser(List.of("open")));
        }
        boolean hasDesktop =
                !(environment.getOrDefault("DISPLAY", "") + environment.getOrDefault("WAYLAND_DISPLAY", "")).isEmpty();
        return hasDesktop
                ? Optional.of(new Browser(chosen.isEmpty() ? List.of("xdg-open") : List.of(chosen.split("\\s+"))))
                : Optional.empty();
    }

    /** @throws IOException if no browser has taken it */
    void open(String address) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(command);
        if (words.stream().noneMatch(word -> word.contains("%s"))) {
            words.add("%s");
        }
        words.replaceAll(word -> word.replace("%s", address));
        Process opener = new ProcessBuilder(DetachedStart.inOwnSession(words))
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (opener.waitFor(FAILURE_SECONDS, TimeUnit.SECONDS) && opener.exitValue() != 0) {
            throw new IOException(command.get(0) + " ended with status " + opener.exitValue());
        }
    }
}
