package io.omerta.node.neighbours;

import io.omerta.protocol.wire.Hash;
import java.util.Objects;
import java.util.Optional;

/** Why a neighbour and this node do not trade, in one line with the next step. */
public final class TermsDifference {
    private TermsDifference() {}

    /** @param answer the neighbour's terms; empty if it tells none */
    static Optional<String> between(TermsSummary own, Optional<TermsSummary> answer, String name) {
        if (answer.isEmpty() || runsEarlierProtocol(own, answer)) {
            return Optional.of(
                    name
                            + " still runs protocol v2 or v1, so it trades with this node only for free; its owner must upgrade omerta");
        }
        TermsSummary theirs = answer.get();
        if (theirs.exchange() != own.exchange()) {
            return Optional.of(
                    theirs.exchange() < own.exchange()
                            ? name
                                    + " runs an earlier release, which cannot exchange statements with this node; its owner must upgrade omerta"
                            : name
                                    + " runs a later release, which cannot exchange statements with this node; upgrade omerta");
        }
        if (own.base() == null) {
            return own.equals(theirs)
                    ? Optional.empty()
                    : Optional.of(
                            name
                                    + " has other founders or parameters in its terms; whichever node differs from the other members must stop, and copy the file \"terms\" from one of them");
        } else if (!own.hasBase() || Objects.equals(own.base(), theirs.base())) {
            return Optional.empty();
        }
        return Optional.of(
                theirs.hasBase()
                        ? twoBases(name + " has", Objects.requireNonNull(theirs.base()), own.base())
                        : name
                                + " lacks the base, so it trades only for free; it fetches that by itself, and its \"omerta node status\" says what it waits for");
    }

    static boolean runsEarlierProtocol(TermsSummary own, Optional<TermsSummary> answer) {
        return answer.map(theirs -> own.base() != null && theirs.base() == null).orElse(true);
    }

    /** @param subject who or what names the other base, with its verb */
    public static String twoBases(String subject, Hash other, Hash own) {
        return "the network was moved to protocol v3 twice: " + subject + " base " + name(other)
                + ", and this node has " + name(own)
                + ". No money moves between them. Agree on one; see \"Two bases\" in upgrading.md";
    }

    public static String name(Hash base) {
        return base.toHex().substring(0, 16);
    }
}
