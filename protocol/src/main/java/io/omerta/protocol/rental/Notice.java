package io.omerta.protocol.rental;

import java.util.Arrays;
import java.util.Locale;

/**
 * A provider's word that a VM ends.
 *
 * @param endMillis on the clock of whoever holds the notice; between nodes it travels as the time that is left
 */
public record Notice(Reason reason, long endMillis) {
    /** Why the VM ends. */
    public enum Reason {
        OWNER("the provider's owner takes the computer back"),
        STOP("the provider's node stops"),
        RULE("a rule of the provider's owner withdraws the computer"),
        OWN_USE("the provider's owner needs a VM"),
        TURN("another member waits for its turn");

        private final String meaning;

        Reason(String meaning) {
            this.meaning = meaning;
        }

        /** As it is sent and stored. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** A clause for people. */
        public String meaning() {
            return meaning;
        }

        /** A word of a later version counts as {@link #OWNER}, since the VM ends all the same. */
        public static Reason of(String word) {
            return Arrays.stream(values())
                    .filter(reason -> reason.word().equals(word))
                    .findAny()
                    .orElse(OWNER);
        }
    }

    /** Whether work should be saved at once. A turn leaves time to finish a task, and may be withdrawn. */
    public boolean isUrgent() {
        return reason != Reason.TURN;
    }

    /** Rounded up, and 0 after the end. */
    public long secondsLeft(long nowMillis) {
        return Math.max(0, endMillis - nowMillis + 999) / 1_000;
    }
}
