package io.omerta.node.shell;

/** Quotes text for a POSIX shell. */
public final class ShellWord {
    private ShellWord() {}

    /** Returns one shell word that expands to exactly this text, which must not contain NUL. */
    public static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
