package io.omerta.node.service;

import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.wire.PeerId;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;

/** Whom a node trusts before it has traded, by its terms and its invite; after a migration, those whom it trusted under protocol v2. */
final class Introductions {
    private Introductions() {}

    /** Inviters that are given without a full key are not trusted. */
    static SortedMap<PeerId, Long> of(PeerId self, NetworkTerms terms, NodeFolder folder) {
        if (terms.base() != null && terms.v3() != null) {
            return new MigrationFiles(folder).carried().trustMicros();
        }
        NetworkTerms.Metered metered = terms.metered();
        return Anchors.introductions(
                self,
                metered == null ? Map.of() : metered.accountsMicros(),
                folder.introduced().stream()
                        .filter(inviter -> inviter.peer().length() == 2 * PeerId.BYTES)
                        .map(inviter -> PeerId.of(HexFormat.of().parseHex(inviter.peer())))
                        .toList(),
                InviteDetails.anchorsIn(folder));
    }
}
