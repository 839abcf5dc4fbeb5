package io.omerta.scenarios.model;

/**
 * The top-level entries of a {@linkplain Scenario#resolvedYaml() resolved text}. Each begins a line, and its further lines are indented or
 * empty. The text of each variant has the expectations of all, so parsing the whole takes time in the square of the variants.
 */
public final class ResolvedText {
    private ResolvedText() {}

    /** A key with its value, as YAML; "" if the text lacks it. */
    public static String entry(String text, String key) {
        int start = 0;
        if (!text.startsWith(key + ":")) {
            start = text.indexOf("\n" + key + ":") + 1;
            if (start == 0) {
                return "";
            }
        }
        int end = start;
        do {
            end = text.indexOf('\n', end) + 1;
        } while (end > 0 && end < text.length() && Character.isWhitespace(text.charAt(end)));
        return text.substring(start, end > 0 ? end : text.length());
    }

    /** The text without that entry. */
    public static String without(String text, String key) {
        String entry = entry(text, key);
        return ("\n" + text).replace("\n" + entry, "\n").substring(1);
    }
}
