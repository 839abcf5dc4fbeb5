package io.omerta.node.availability;

/**
 * Whether a provider offers VMs now.
 *
 * @param reason why it does not, for its owner; empty if it does
 * @param secondsLeft until its hours end
 */
public record Availability(String reason, long secondsLeft) {
    public static final Availability ALWAYS = new Availability("", Long.MAX_VALUE);

    static Availability closed(String reason) {
        return new Availability(reason, 0);
    }

    public boolean isOpen() {
        return reason.isEmpty();
    }
}
