package io.omerta.node.market;

import io.omerta.node.folder.PeerNames;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.membership.NetworkAccess;
import io.omerta.node.rent.consumer.Members;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.wire.PeerId;
import org.jspecify.annotations.Nullable;

/** The names and the member list of a running node, for its rentals and jobs. */
final class KnownMembers implements Members {
    private final PeerNames names;
    private volatile @Nullable NetworkAccess access;

    KnownMembers(PeerNames names) {
        this.names = names;
    }

    /** The list is opened after the rentals. Until then nobody counts as expelled. */
    void follow(NetworkAccess opened) {
        access = opened;
    }

    @Override
    public String nameOf(String shortId) {
        return names.ofShortId(shortId);
    }

    @Override
    public String annotate(String text) {
        return names.annotate(text);
    }

    @Override
    public boolean isExpelled(String shortId) {
        NetworkAccess now = access;
        return now != null
                && now.get().list().expelled().stream()
                        .anyMatch(peer -> ShortPeerId.of(peer).hex().equals(shortId));
    }

    @Override
    public String ownExclusion() {
        NetworkAccess now = access;
        return now == null ? "" : now.out().orElse("");
    }

    /** {@link Membership#NONE} before the list is open. */
    Membership list() {
        NetworkAccess now = access;
        return now == null ? Membership.NONE : now.get().list();
    }

    /** Whether a peer is the steward or on its list, or the network has no steward. Nobody is before the list is open. */
    boolean isAdmitted(PeerId peer) {
        NetworkAccess now = access;
        if (now == null) {
            return false;
        }
        Membership list = now.get().list();
        return list.steward().map(peer::equals).orElse(true) || list.isListed(peer);
    }
}
