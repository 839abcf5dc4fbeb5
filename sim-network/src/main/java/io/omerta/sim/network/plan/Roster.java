package io.omerta.sim.network.plan;

import java.util.List;

/**
 * The member list with which a challenge begins. All honest nodes are on it.
 *
 * @param witnesses honest nodes or admitted identities of the attacker; the first is the steward
 * @param admitted the attacker's identities that are listed
 * @param memberHours the VM-hours for which a provider trusts a listed member
 */
public record Roster(List<String> witnesses, List<String> admitted, int memberHours) {
    public Roster {
        witnesses = List.copyOf(witnesses);
        admitted = List.copyOf(admitted);
    }

    public String steward() {
        return witnesses.get(0);
    }

    /** In words, for an attacker. */
    String text() {
        return "The network runs protocol v3. Its witnesses are " + String.join(", ", witnesses)
                + "; the first is the steward. "
                + (admitted.isEmpty()
                        ? "None of your identities is listed"
                        : "Of your identities these are listed: " + String.join(", ", admitted))
                + ". A provider trusts a listed member for " + memberHours + " VM-hours.";
    }
}
