package io.omerta.node.wallet;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * One line of {@code omerta node status}.
 *
 * @param isRepeatable whether the key has a list of such lines
 */
public record StatusLine(String key, String text, boolean isRepeatable) {
    /** Needs the owner's attention, and names the next step. */
    public static StatusLine warning(String text) {
        return item("warnings", text);
    }

    /** Worth knowing, although the node needs no help. */
    public static StatusLine note(String text) {
        return item("notes", text);
    }

    public static StatusLine field(String key, String text) {
        return new StatusLine(key, text, false);
    }

    static StatusLine item(String key, String text) {
        return new StatusLine(key, text, true);
    }

    public void addTo(ObjectNode status) {
        if (isRepeatable) {
            status.withArrayProperty(key).add(text);
        } else {
            status.put(key, text);
        }
    }
}
