package io.omerta.cli.node;

import io.omerta.cli.terminal.Terminal;
import io.omerta.node.file.FileTrouble;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** An invite on the command line. It holds the network key, and every local user can read arguments, so "-" stands for standard input. */
final class InviteArgument {
    static final String INPUT = "-";

    /** More than an invite may have, so that a longer text is refused and not cut. */
    private static final int BYTES_MAX = 1 << 20;

    private InviteArgument() {}

    static String text(List<String> words, Terminal terminal) {
        if (!words.equals(List.of(INPUT))) {
            return String.join("\n", words);
        }
        if (terminal.err().interactive()) {
            terminal.err().println("Paste the invite, and press Enter and Ctrl-D.");
        }
        String text;
        try {
            text = new String(System.in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new InvalidInputException("cannot read the invite from standard input: " + FileTrouble.reason(e), e);
        }
        if (text.isBlank()) {
            throw new InvalidInputException("standard input has no invite; paste one, or add < FILE to the command");
        }
        return text.strip();
    }
}
