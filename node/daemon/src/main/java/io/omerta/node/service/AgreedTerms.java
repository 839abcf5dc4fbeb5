package io.omerta.node.service;

import io.omerta.node.identity.Invite;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.wire.PeerId;
import java.time.Instant;
import java.util.SortedMap;

/** What the members of a network agree on, as it comes to a new member, and as it changes. */
public final class AgreedTerms {
    private AgreedTerms() {}

    /** What the members of an invite's network agree on; of an earlier invite, what networks were founded with then. */
    public static NetworkTerms of(Invite invite) {
        Invite.Agreed agreed = invite.network();
        if (agreed == null) {
            return NetworkTerms.usual();
        }
        try {
            return TermsFile.decode(agreed.terms().toByteArray());
        } catch (IllegalArgumentException e) {
            throw new NodeRefusedException("the invite " + e.getMessage(), e);
        }
    }

    /**
     * Gives a network without money some. All members must do the same, or they do not take each other's.
     *
     * @param accountsMicros all money that there is to be
     * @throws NodeRefusedException if there is money already, or the node runs
     */
    public static void give(NodeFolder folder, SortedMap<PeerId, Long> accountsMicros) {
        NetworkTerms terms = ofStopped(folder);
        NetworkTerms.Metered metered = terms.metered();
        if (metered == null || !metered.accountsMicros().isEmpty()) {
            throw new NodeRefusedException(
                    "this network has money already; whoever has some can give it, with \"omerta node pay\"");
        }
        replace(
                folder,
                terms,
                new NetworkTerms.Metered(metered.parameters(), accountsMicros).withGrace(metered.grace()));
    }

    /**
     * Takes the balances of version 1 that another member has listed.
     *
     * @throws NodeRefusedException if they are of other grants, or older than those that the node has, or the node runs
     */
    public static void carry(NodeFolder folder, NetworkTerms.Metered theirs) {
        NetworkTerms terms = ofStopped(folder);
        NetworkTerms.Metered own = terms.metered();
        if (own == null
                || terms.grantsMicros().isEmpty()
                || !own.accountsMicros().equals(theirs.accountsMicros())) {
            throw new NodeRefusedException(
                    "this invite carries over other money than the terms of the node have granted in protocol v1");
        }
        if (theirs.carried().fromSeconds() < own.carried().fromSeconds()) {
            throw new NodeRefusedException("the node has a later list of balances, for "
                    + Instant.ofEpochSecond(own.carried().fromSeconds()) + "; ask for a new invite");
        }
        replace(folder, terms, own.withCarried(theirs.carried()));
    }

    /**
     * Takes what another member's terms add: the network's first money, balances of protocol v1 and a grace period. A grace period that
     * is in force is only ever widened, so every lock in the node's ledger stays valid.
     *
     * @return the node's terms afterwards
     * @throws NodeRefusedException if the terms contradict the node's, or the node runs; nothing changes then
     */
    public static NetworkTerms.Metered take(NodeFolder folder, NetworkTerms.Metered theirs, Instant now) {
        NetworkTerms terms = ofStopped(folder);
        NetworkTerms.Metered own = terms.metered();
        if (own == null
                || !own.parameters().equals(theirs.parameters())
                || !(own.accountsMicros().isEmpty() || own.accountsMicros().equals(theirs.accountsMicros()))) {
            throw new NodeRefusedException(
                    "this invite has other founders or parameters than the node's terms, so nothing was changed; ask another member for an invite");
        }
        boolean hasOtherList = !theirs.carried().equals(CarriedBalances.NONE)
                && !theirs.carried().equals(own.carried());
        GracePeriod grace =
                own.grace().isInForce(now.getEpochSecond()) || theirs.grace().days() == 0
                        ? own.grace().union(theirs.grace())
                        : theirs.grace();
        if (hasOtherList) {
            carry(folder, theirs);
        }
        NetworkTerms.Metered taken = new NetworkTerms.Metered(
                own.parameters(), theirs.accountsMicros(), hasOtherList ? theirs.carried() : own.carried(), grace);
        if (taken.equals(own) && !own.equals(theirs)) {
            throw new NodeRefusedException(
                    "the invite has older terms than this node, so nothing was changed; its maker must run \"omerta node money INVITE\" with an invite from this node");
        }
        replace(folder, terms, taken);
        return taken;
    }

    private static NetworkTerms ofStopped(NodeFolder folder) {
        folder.requireNode();
        if (folder.isInUse()) {
            throw new NodeRefusedException(folder.root() + ": the node runs; stop it first, with \"omerta node stop\"");
        }
        NetworkTerms terms = folder.networkTerms();
        if (terms.v3() != null || terms.base() != null) {
            throw new NodeRefusedException(
                    "this network runs protocol v3, whose terms do not change; \"omerta node admit\" creates money, and \"omerta node pay\" gives it");
        }
        return terms;
    }

    static void replace(NodeFolder folder, NetworkTerms terms, NetworkTerms.Metered metered) {
        try {
            TermsFile.write(
                    folder.terms(), NetworkTerms.of(terms.parameters(), terms.grantsMicros(), terms.start(), metered));

        } catch (IllegalArgumentException e) {
            throw new NodeRefusedException(String.valueOf(e.getMessage()), e);
        }
    }

    /** The balances of version 1 that the terms of a node carry over. */
    public static CarriedBalances carried(NodeFolder folder) {
        NetworkTerms.Metered metered = folder.networkTerms().metered();
        return metered == null ? CarriedBalances.NONE : metered.carried();
    }
}
