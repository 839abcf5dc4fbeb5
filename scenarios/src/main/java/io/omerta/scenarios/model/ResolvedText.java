package io.omerta.scenarios.model;

/**
 * Cuts parts out of a {@linkplain Scenario#resolvedYaml() resolved text}, so that only they need to be parsed. The text of each variant has
 * the expectations of all, so parsing the whole takes time in the square of the variants.
 */
public final class ResolvedText {
    private ResolvedText() {}

    /** A top-level key with its value, as YAML; empty if the scenario lacks it. Only the lines of such keys are not indented. */
    public static String section(Scenario scenario, String key) {
        String text = scenario.resolvedYaml();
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
}
