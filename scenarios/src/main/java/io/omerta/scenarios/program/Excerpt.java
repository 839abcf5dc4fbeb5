package io.omerta.scenarios.program;

import java.nio.charset.StandardCharsets;

/** Shortens a program's output to one printable line for messages. */
final class Excerpt {
    private static final int LENGTH_MAX = 300;

    private Excerpt() {}

    static String of(String text) {
        return of(text, LENGTH_MAX);
    }

    static String of(String text, int lengthMax) {
        String start = text.length() > lengthMax ? text.substring(0, lengthMax) + "..." : text;
        return start.replaceAll("\\e\\[[0-9;]*m", "")
                .replaceAll("[\\p{Cc}\\p{Cs}\\p{Cn}]", " ")
                .stripTrailing();
    }

    /** The part around a position. */
    static String of(byte[] line, long position) {
        int from = position < LENGTH_MAX - 50 ? 0 : (int) Math.max(0, Math.min(position, line.length) - LENGTH_MAX / 2);
        return (from > 0 ? "..." : "")
                + of(new String(line, from, Math.min(line.length - from, 4 * LENGTH_MAX), StandardCharsets.UTF_8));
    }
}
