package io.omerta.protocol.money;

/** Why a statement, or a message with statements, was not taken. It has changed nothing and is not kept. */
public enum StatementRefusal {
    /** The bytes are no message, or no statement. */
    MALFORMED("malformed"),
    /** A signature is missing or not true, or somebody signed who has no say in it. */
    FALSE("not signed as it must be"),
    /** An amount, a time or a list is not within what a lock may say. */
    OUT_OF_RANGE("beyond what a lock may say"),
    /** Its lock ended so long ago that nothing can change any more. */
    TOO_OLD("too old to count"),
    /** There are two that contradict each other already; more prove nothing. */
    NO_PLACE("its place is taken"),
    /** The neighbour has sent too much in too short a time. */
    OVER_RATE("too much in too short a time");

    private final String label;

    StatementRefusal(String label) {
        this.label = label;
    }

    /** Name for people. */
    public String label() {
        return label;
    }
}
