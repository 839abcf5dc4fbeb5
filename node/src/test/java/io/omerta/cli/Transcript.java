package io.omerta.cli;

import io.omerta.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** A terminal that remembers what was written to it. */
public final class Transcript {
    private final ByteArrayOutputStream outBytes = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errBytes = new ByteArrayOutputStream();
    private final Terminal terminal;

    private Transcript(boolean interactive, int widthColumns) {
        terminal = new Terminal(channel(outBytes, interactive), channel(errBytes, interactive), widthColumns);
    }

    public static Transcript ofFiles() {
        return new Transcript(false, 80);
    }

    public static Transcript ofScreen(int widthColumns) {
        return new Transcript(true, widthColumns);
    }

    public Terminal terminal() {
        return terminal;
    }

    public String out() {
        return outBytes.toString(StandardCharsets.UTF_8);
    }

    public String err() {
        return errBytes.toString(StandardCharsets.UTF_8);
    }

    private static Terminal.Channel channel(ByteArrayOutputStream bytes, boolean interactive) {
        return new Terminal.Channel(new PrintStream(bytes, true, StandardCharsets.UTF_8), interactive, false);
    }
}
