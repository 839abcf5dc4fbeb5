package io.omerta.node.config;

import io.omerta.node.identity.ShortPeerId;

/** The form of a peer's name. */
public final class PeerName {
    private PeerName() {}

    public static boolean isValid(String name) {
        return name.matches("[\\p{L}\\p{N}][\\p{L}\\p{N}._-]{0,39}") && !ShortPeerId.isWellFormed(name);
    }

    /** A name that a peer chooses for itself must not pass for the beginning of another's id either. */
    public static boolean canBeSuggested(String name) {
        return isValid(name) && !name.matches("\\p{XDigit}{6,}|(?=.*[0-9])\\p{XDigit}+|any|none");
    }

    static String orNone(String text) {
        if (text.equals("none")) {
            return "";
        }
        if (!canBeSuggested(text)) {
            throw new IllegalArgumentException(
                    "a name has up to 40 letters, digits, dots and dashes, such as ann or lab-2, and does not look like a hexadecimal id");
        }
        return text;
    }
}
