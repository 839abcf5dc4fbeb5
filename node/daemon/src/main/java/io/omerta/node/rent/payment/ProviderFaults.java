package io.omerta.node.rent.payment;

import java.util.stream.Stream;

/**
 * The ends of a running rental that count against its provider, as bills word them. A VM that has halted is not among them: its
 * provider reports the same whether the user shut it down or it crashed.
 */
public final class ProviderFaults {
    public static final String UNREACHABLE = "the lease ran out while the provider could not be reached";
    /** Counts where admitted providers come first: one that kills its VMs would otherwise keep its place. */
    public static final String HALTED = "the VM has ended by itself, or its provider's node has stopped";

    static final String LEFT = "the provider has ended the session";
    static final String UNSERVED = "the VM could not be reached, or its provider counts more time than it was seen";

    private ProviderFaults() {}

    /** @param problem of a {@link Payment.Standing}, to which a rental may have appended details */
    public static boolean include(String problem) {
        return Stream.of(UNREACHABLE, LEFT, UNSERVED).anyMatch(problem::startsWith);
    }
}
