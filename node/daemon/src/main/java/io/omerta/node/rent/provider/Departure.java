package io.omerta.node.rent.provider;

import java.util.Locale;

/** How a VM that was taken back has ended. */
public enum Departure {
    RELEASED("it was released within the notice"),
    DELETED("it was still in use at the end of the notice, and was deleted"),
    UNHEARD("it was deleted early, since its consumer does not answer or has a program that knows no notice"),
    CANCELLED("it had not started yet");

    private final String meaning;

    Departure(String meaning) {
        this.meaning = meaning;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** A clause for people. */
    public String meaning() {
        return meaning;
    }
}
