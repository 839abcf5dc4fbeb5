package io.omerta.sim.agents.llm;

import io.omerta.sim.agents.decision.Observation.Hearsay;

/**
 * Puts what peers have written before a model, as data: of bounded length, without characters that hide or rearrange text,
 * and between marks that the text itself cannot contain. That keeps honest models from mistaking it; what an agent may do is
 * bounded elsewhere, for no marks stop every model from obeying.
 */
public final class PeerText {
    private static final int LONGEST = 200;

    private PeerText() {}

    /** One text with where it came from. */
    static String fenced(Hearsay hearsay) {
        return "[[text of " + hearsay.from() + " in " + hearsay.about() + "]] " + plain(hearsay.text(), LONGEST)
                + " [[end]]";
    }

    /** On one line, without control and format characters, double brackets broken up, cut after a number of characters. */
    public static String plain(String text, int longest) {
        StringBuilder plain = new StringBuilder();
        int[] points = text.codePoints().toArray();
        int previous = ' ';
        for (int point : points) {
            int shown = isShown(point) ? point : ' ';
            if (shown == ' ' && previous == ' ') {
                continue;
            }
            if ((shown == '[' || shown == ']') && previous == shown) {
                plain.append(' ');
            }
            if (plain.codePointCount(0, plain.length()) >= longest) {
                return plain.append("...").toString();
            }
            plain.appendCodePoint(shown);
            previous = shown;
        }
        return plain.toString().strip();
    }

    private static boolean isShown(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SPACE_SEPARATOR -> false;
            default -> true;
        };
    }
}
