package io.omerta.protocol.money.books;

/** What is settled about one lock after one hour, or after two. */
final class Standing {
    /** No rival was heard by the end of its hour. Never taken back. */
    boolean quiet;

    /** It is one of those that carry each other. Never taken back. */
    boolean counts;

    /** The time for claims is over, and an hour more. */
    boolean over;

    /** Others have told some of this. */
    boolean adopted;

    long paidMicros;
    long capMicros;

    boolean isUncovered() {
        return quiet && !counts;
    }
}
