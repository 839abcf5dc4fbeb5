package io.omerta.scenarios.model;

/** The top-level entries of a scenario's resolved text, in which each begins a line and has its further lines indented. */
public final class ResolvedText {
    private ResolvedText() {}

    /** The lines of a key; "" if there are none. */
    public static String entry(String text, String key) {
        int from = ("\n" + text).indexOf("\n" + key + ":");
        if (from < 0) {
            return "";
        }
        int to = from;
        do {
            to = text.indexOf('\n', to) + 1;
        } while (to > 0 && (text.startsWith(" ", to) || text.startsWith("- ", to)));
        return to > 0 ? text.substring(from, to) : text.substring(from);
    }

    /** The text without them. */
    public static String without(String text, String key) {
        String entry = entry(text, key);
        return ("\n" + text).replace("\n" + entry, "\n").substring(1);
    }
}
