package io.omerta.node.service;

import io.omerta.node.peer.GracePeriod;
import io.omerta.protocol.wire.Hash;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How a neighbour's terms differ from this node's.
 *
 * @param text one line for the owner, with the next step
 * @param blocksPayments whether one side would refuse the other's locks now
 */
record TermsDifference(String text, boolean blocksPayments) {
    /** A neighbour's claim proves nothing, so the invite must come from somebody whom the owner trusts. */
    static final String TAKE_AN_INVITE =
            "stop this node, run \"omerta node money INVITE\" with a new invite from a member that you trust, and start it again";

    private static final String GIVE_AN_INVITE = "run \"omerta node money INVITE\" with a new invite from this node";

    /** @param answer the neighbour's terms; empty if its program is too old to tell them */
    static Optional<TermsDifference> between(
            TermsSummary own, Optional<TermsSummary> answer, String name, long nowSeconds) {
        Hash base = answer.map(TermsSummary::base).orElse(null);
        if (own.base() != null || base != null) {
            return betweenBases(own.base(), base, name);
        }
        GracePeriod grace = own.grace();
        if (answer.isEmpty()) {
            return grace.days() == 0
                    ? Optional.empty()
                    : of(
                            name + " runs an older program, which refuses payments with this network's grace period ("
                                    + grace.text() + "); its owner must upgrade, and then " + GIVE_AN_INVITE,
                            grace.isInForce(nowSeconds));
        }
        TermsSummary theirs = answer.get();
        if (!theirs.founding().equals(own.founding())) {
            return of(
                    name
                            + " has other founders or parameters in its terms; whichever node differs from the other members must stop, and copy the file \"terms\" from one of them",
                    true);
        }
        if (!theirs.grace().equals(grace)) {
            GracePeriod union = grace.union(theirs.grace());
            return of(
                    "the grace period of " + name + " is " + theirs.grace().text() + ", and this node's is "
                            + grace.text() + "; " + nextStep(!union.equals(grace)),
                    union.isInForce(nowSeconds));
        }
        return theirs.carriedFromSeconds() == own.carriedFromSeconds()
                ? Optional.empty()
                : of(
                        name + " has another list of protocol v1 balances; "
                                + nextStep(theirs.carriedFromSeconds() > own.carriedFromSeconds()),
                        false);
    }

    private static Optional<TermsDifference> betweenBases(@Nullable Hash own, @Nullable Hash theirs, String name) {
        if (theirs == null) {
            return of(
                    name
                            + " still runs protocol v2, and this node v3, so they do not trade; its owner must upgrade omerta, and it then switches by itself once its rentals have ended",
                    true);
        } else if (own == null) {
            return of(
                    name
                            + " has switched to protocol v3, and this node has not, so they do not trade; this node switches by itself once it has the steward's list and its rentals have ended. If it follows no steward, run \"omerta node rekey INVITE\" with an invite from the steward",
                    true);
        }
        return own.equals(theirs) ? Optional.empty() : of(twoBases(name + " has", theirs, own), true);
    }

    /** @param subject who or what names the other base, with its verb */
    static String twoBases(String subject, Hash other, Hash own) {
        return "the network was moved to protocol v3 twice: " + subject + " base " + name(other)
                + ", and this node has " + name(own)
                + ". No money moves between them. Agree on one; see \"Two bases\" in migrating.md";
    }

    static String name(Hash base) {
        return base.toHex().substring(0, 16);
    }

    private static String nextStep(boolean isBehind) {
        return isBehind ? "if the network has switched, " + TAKE_AN_INVITE : "its owner must " + GIVE_AN_INVITE;
    }

    private static Optional<TermsDifference> of(String text, boolean blocksPayments) {
        return Optional.of(new TermsDifference(text, blocksPayments));
    }
}
